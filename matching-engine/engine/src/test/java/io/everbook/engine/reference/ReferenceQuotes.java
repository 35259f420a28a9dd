package io.everbook.engine.reference;

import io.everbook.protocol.EndReason;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import static io.everbook.engine.reference.ReferenceChecks.first;
import static io.everbook.engine.reference.ReferenceChecks.when;

/**
 * Mass quotes, and the protection of those who make them (MMP-1).
 */
final class ReferenceQuotes {
    private static final int FIRST_ENTRY = 64;
    private static final int ENTRY_LENGTH = 40;

    /** When each countdown ends, in the order in which the sessions first quoted or set something there. */
    final Map<Maker, Long> countdowns = new LinkedHashMap<>();
    private final List<ReferenceSession> triggeredInRun = new ArrayList<>();
    private final ReferenceParts parts;
    private final ReferenceState state;

    ReferenceQuotes(final ReferenceParts parts) {
        this.parts = parts;
        this.state = parts.state;
    }

    Outcome enter(final ReferenceSession sender, final CommandBytes c, final ReferenceEntry entry) {
        final List<Quote> quotes = new ArrayList<>();
        for (int at = FIRST_ENTRY; at < c.length() && c.i32(at + 32) != 0; at += ENTRY_LENGTH) {
            quotes.add(quote(sender, c, at));
        }
        final Reason reason = quotes.isEmpty() ? Reason.INVALID_FIELD : reason(sender, c, quotes);
        if (reason != Reason.NONE) {
            return Outcome.rejected(reason);
        }
        final long triggeredBefore = sender.protectionsTriggered;
        int entered = 0;
        while (entered < quotes.size() && sender.protectionsTriggered == triggeredBefore) {
            final Quote quote = quotes.get(entered++);
            note(sender, quote.id);
            cancel(sender, quote.instrument, EndReason.REPLACED);
            for (final ReferenceOrder order : quote.orders) {
                if (sender.protectionsTriggered == triggeredBefore) {
                    entry.accept(List.of(order), false);
                }
            }
        }
        state.answer("MassQuoteAccepted").with("quoteId", c.i64(48)).with("entered", entered)
            .with("unprocessed", quotes.size() - entered);
        return Outcome.accepted(0);
    }

    private Quote quote(final ReferenceSession sender, final CommandBytes c, final int at) {
        final int id = c.i32(at + 32);
        final List<ReferenceOrder> orders = new ArrayList<>();
        final boolean sound = c.i64(at + 8) != 0 && c.i64(at + 24) != 0 ? c.i64(at) < c.i64(at + 16)
            : (c.i64(at + 8) != 0 || c.i64(at) == 0) && (c.i64(at + 24) != 0 || c.i64(at + 16) == 0);
        for (final Side side : List.of(Side.BUY, Side.SELL)) {
            final int from = side == Side.BUY ? at : at + 16;
            if (c.i64(from + 8) != 0) {
                final ReferenceOrder order = new ReferenceOrder();
                order.session = sender;
                order.instrument = state.instruments.get(id);
                order.account = c.i32(56) == 0 ? sender.account : c.i32(56);
                order.clientId = new ClientId(c.i64(48), 2L * id + (side == Side.BUY ? 0 : 1));
                order.price = c.i64(from);
                order.quantity = c.i64(from + 8);
                order.side = side;
                order.type = OrderType.LIMIT;
                order.timeInForce = TimeInForce.GTC;
                order.quote = true;
                orders.add(order);
            }
        }
        return new Quote(id, state.instruments.get(id), orders, sound);
    }

    private Reason reason(final ReferenceSession sender, final CommandBytes c, final List<Quote> quotes) {
        for (final Quote quote : quotes) {
            final Reason reason = first(
                () -> when(quote.instrument == null, Reason.UNKNOWN_INSTRUMENT),
                () -> when(!quote.orders.isEmpty() && ReferenceChecks.isRefusedByState(quote.orders.get(0)),
                    Reason.WRONG_STATE),
                () -> when(!quote.orders.isEmpty() && isTriggered(sender, quote.id), Reason.MARKET_MAKER_PROTECTION),
                () -> quote == quotes.get(0) ? wholeReason(sender, c, quotes) : Reason.NONE,
                () -> parts.checks.eachReason(quote.orders));
            if (reason != Reason.NONE) {
                return reason;
            }
        }
        final int orders = quotes.stream().mapToInt(quote -> quote.orders.size()).sum();
        return when(state.slots.free() < orders, Reason.TOO_MANY);
    }

    /** What is judged once, for all entries. */
    private Reason wholeReason(final ReferenceSession sender, final CommandBytes c, final List<Quote> quotes) {
        return first(
            () -> parts.checks.accountReason(sender, c.i32(56) == 0 ? sender.account : c.i32(56)),
            () -> when(c.i64(48) == 0, Reason.MISSING_CLIENT_ORDER_ID),
            () -> when(quotes.stream().anyMatch(quote -> !quote.sound)
                || quotes.stream().map(quote -> quote.id).distinct().count() < quotes.size(),
                Reason.INVALID_COMBINATION));
    }

    private static boolean isTriggered(final ReferenceSession session, final int instrument) {
        final ReferenceProtection protection = session.protections.get(instrument);
        return protection != null && protection.triggered;
    }

    private void cancel(final ReferenceSession session, final ReferenceInstrument instrument, final EndReason reason) {
        session.orders.stream().filter(order -> order.quote && order.instrument == instrument && order.leaves() > 0)
            .sorted(Comparator.comparing(order -> order.side)).toList()
            .forEach(order -> parts.endings.cancel(order, reason));
    }

    Outcome protect(final ReferenceSession sender, final CommandBytes c) {
        final long windowNs = c.i64(48);
        final long limit = c.i64(56);
        final Reason reason = first(
            () -> state.instrumentReason(c),
            () -> when(limit < 0 || windowNs < (limit > 0 ? 1 : 0), Reason.INVALID_FIELD));
        if (reason != Reason.NONE) {
            return Outcome.rejected(reason);
        }
        sender.protections.put(c.instrument(), new ReferenceProtection(windowNs, limit, false));
        note(sender, c.instrument());
        state.answer("MarketMakerProtectionSet").with("windowNs", windowNs).with("quantityLimit", limit)
            .with("instrument", c.instrument());
        return Outcome.accepted(0);
    }

    Outcome protectOrders(final ReferenceSession sender, final CommandBytes c) {
        final long windowNs = c.i64(48);
        final long limit = c.i64(56);
        final boolean resets = limit == -1 && windowNs == 0;
        final ReferenceSession target = c.i32(64) == 0 ? sender : state.sessions.get(c.i32(64));
        final Reason reason = first(
            () -> state.instrumentReason(c),
            () -> when(!resets && (limit < 0 || windowNs < (limit > 0 ? 1 : 0)), Reason.INVALID_FIELD));
        return state.carryOut(c, reason, () -> {
            note(target, c.instrument());
            if (!resets) {
                target.protections.put(c.instrument(), new ReferenceProtection(windowNs, limit, true));
            } else if (target.protections.containsKey(c.instrument())) {
                target.protections.get(c.instrument()).reset();
            }
        });
    }

    private void note(final ReferenceSession session, final int instrument) {
        countdowns.putIfAbsent(new Maker(session, instrument), ReferenceInstrument.NEVER);
    }

    Outcome setCountdown(final ReferenceSession sender, final CommandBytes c) {
        final long timeoutNs = c.i64(48);
        final Reason reason = first(() -> state.instrumentReason(c), () -> when(timeoutNs < 0, Reason.INVALID_FIELD));
        return state.carryOut(c, reason, () -> countdowns.put(new Maker(sender, c.instrument()),
            timeoutNs == 0 ? ReferenceInstrument.NEVER : Sums.plus(state.timeNs, timeoutNs)));
    }

    void endCountdown(final Maker maker) {
        countdowns.put(maker, ReferenceInstrument.NEVER);
        cancelOrders(maker, order -> !order.isParked(), EndReason.DEAD_MANS_SWITCH);
    }

    private void cancelOrders(final Maker maker, final Predicate<ReferenceOrder> isSelected, final EndReason reason) {
        for (final ReferenceOrder order : List.copyOf(maker.session.orders)) {
            if (order.live && order.instrument.id == maker.instrument && isSelected.test(order)) {
                parts.endings.cancel(order, reason);
            }
        }
    }

    void afterRun(final ReferenceInstrument instrument) {
        triggeredInRun.forEach(session -> protect(session, instrument));
        triggeredInRun.clear();
    }

    /** A quote has traded; beyond its session's limit, the session's quotes of the instrument go. */
    void traded(final ReferenceOrder order, final long quantity) {
        if (!hasTriggered(order, quantity)) {
            return;
        }
        if (order.session.protections.get(order.instrument.id).coversOrders) {
            triggeredInRun.add(order.session);
        } else {
            cancel(order.session, order.instrument, EndReason.MARKET_MAKER_PROTECTION);
        }
    }

    /** Whether a quote's trade triggers its session's protection, which is told; the quotes are still there. */
    boolean hasTriggered(final ReferenceOrder order, final long quantity) {
        final ReferenceProtection protection = order.session.protections.get(order.instrument.id);
        if (protection == null || !protection.covers(order) || protection.quantityLimit == 0 || protection.triggered) {
            return false;
        }
        final long sum = protection.fill(state.timeNs, quantity);
        if (sum >= protection.quantityLimit) {
            protection.triggered = true;
            order.session.protectionsTriggered++;
            state.event("MarketMakerProtectionTriggered", order.session).with("quantity", sum)
                .with("instrument", order.instrument.id);
        }
        return protection.triggered;
    }

    void protect(final ReferenceSession session, final ReferenceInstrument instrument) {
        final ReferenceProtection protection = session.protections.get(instrument.id);
        if (protection.coversOrders) {
            cancelOrders(new Maker(session, instrument.id), protection::covers, EndReason.MARKET_MAKER_PROTECTION);
        } else {
            cancel(session, instrument, EndReason.MARKET_MAKER_PROTECTION);
        }
    }

    /** A session in one instrument. */
    record Maker(ReferenceSession session, int instrument) {
    }

    /**
     * Both sides of one entry, as orders; whether its prices and quantities fit together.
     */
    private record Quote(int id, ReferenceInstrument instrument, List<ReferenceOrder> orders, boolean sound) {
    }
}
