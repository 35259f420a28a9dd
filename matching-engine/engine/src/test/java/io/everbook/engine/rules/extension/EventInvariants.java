package io.everbook.engine.rules.extension;

import io.everbook.engine.MatchingEngine;
import io.everbook.protocol.SelfTradePrevention;
import io.everbook.protocol.StateReason;
import io.everbook.protocol.TimeInForce;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import static io.everbook.protocol.Side.BUY;

/** Checks each record's events, and that they explain the engine's orders and positions. */
final class EventInvariants {
    /** What the last step of each kind of work may add to the budget: a call's events for two sessions, and orders. */
    private static final int OVERDRAFT = 1_000;
    private static final int MAX_RECORD_BYTES = 4 << 20;

    private final MatchingEngine engine;
    private final int budget;
    private final Map<Integer, Long> eventNumbers = new HashMap<>();
    private final Map<Long, DecodedEvent> accepted = new HashMap<>();
    private final Set<Long> live = new HashSet<>();
    private final long[][] positions = new long[HostileFlow.INSTRUMENTS + 1][HostileFlow.ACCOUNTS + 1];
    private long executionId;
    private DecodedEvent firstFill;
    private boolean hasFailed;

    EventInvariants(final MatchingEngine engine, final int budget) {
        this.engine = engine;
        this.budget = budget;
        executionId = engine.nextExecutionId();
    }

    void check(final int sender, final List<DecodedEvent> events, final int bytes) {
        Violation.unless(events.size() <= budget + OVERDRAFT && bytes < MAX_RECORD_BYTES, "bounded", events.size());
        final List<Integer> answered = events.stream().filter(event -> event.has("terminal", true))
            .map(event -> event.id("session")).toList();
        Violation.unless(answered.equals(sender == 0 ? List.of() : List.of(sender)), "one response", answered);
        for (final DecodedEvent event : events) {
            final long number = event.number("eventNumber");
            final Long before = eventNumbers.put(event.id("session"), number);
            Violation.unless(event.number("executionId") == executionId++ && (before == null || number == before + 1)
                && event.has("last", event == events.get(events.size() - 1)), "numbering", event);
            Violation.unless(firstFill == null || !event.is("ExtensionEvent"), "adjacent fills", event);
            follow(event);
        }
        Violation.unless(firstFill == null, "paired fills", firstFill);
        compare();
    }

    private void follow(final DecodedEvent event) {
        switch (event.name()) {
            case "OrderAccepted" -> Violation.unless(accepted.put(event.number("orderId"), event) == null
                && live.add(event.number("orderId")), "unique order ids", event);
            case "OrderExecuted" -> onFill(event);
            case "OrderCancelled", "OrderExpired" -> onEnd(event);
            case "MatchPrevented" -> {
                if (event.has("mode", SelfTradePrevention.DECREMENT) && event.number("leavesQuantity") == 0) {
                    live.remove(event.number("orderId"));
                }
            }
            case "TradeBusted" -> {
                if (event.has("terminal", false) && event.number("correctedPrice") == Long.MIN_VALUE) {
                    move(event, -event.number("quantity"));
                }
            }
            case "InstrumentStateChanged" -> Violation.unless(!event.has("reason", StateReason.POLICY)
                || isHostile(event), "others never halt", event);
            case "PolicyFailed" -> {
                Violation.unless(event.text("name").contains("HOSTILE"), "others never fail", event);
                hasFailed = true;
            }
            case "PolicyChanged" -> hasFailed = false;
            default -> { }
        }
    }

    private void onFill(final DecodedEvent fill) {
        Violation.unless(live.contains(fill.number("orderId")) && fill.number("quantity") > 0, "live fills", fill);
        Violation.unless(!hasFailed || !isHostile(fill) || !engine.extensions().clears(fill.id("instrument")),
            "a failed extension clears no trade", fill);
        if (fill.number("leavesQuantity") == 0) {
            live.remove(fill.number("orderId"));
        }
        move(fill, fill.number("quantity"));
        Violation.unless(firstFill == null || Stream.of("instrument", "tradeId", "price", "quantity")
            .allMatch(field -> firstFill.number(field) == fill.number(field)), "paired fills", fill);
        firstFill = firstFill == null ? fill : null;
    }

    /** A hostile extension can pass a match on trial and refuse it afterwards. */
    private void onEnd(final DecodedEvent end) {
        Violation.unless(live.remove(end.number("orderId")), "orders end once", end);
        Violation.unless(!accepted.get(end.number("orderId")).has("timeInForce", TimeInForce.FOK)
            || end.number("executedQuantity") == 0 || isHostile(end), "fill or kill", end);
    }

    private boolean isHostile(final DecodedEvent event) {
        return engine.extensions().ownerOf(event.id("instrument")) == HostileExtension.ID;
    }

    private void move(final DecodedEvent event, final long quantity) {
        positions[event.id("instrument")][accepted.get(event.number("orderId")).id("account")] +=
            event.has("side", BUY) ? quantity : -quantity;
    }

    private void compare() {
        final Set<Long> actual = new HashSet<>();
        engine.venue().forEachOrder(order -> actual.add(order.orderId()));
        Violation.unless(engine.nextDueNs() <= engine.timeNs() ? live.containsAll(actual) : live.equals(actual),
            "events explain orders", live, actual);
        for (int instrument = 1; instrument <= HostileFlow.INSTRUMENTS; instrument++) {
            for (int account = 1; engine.extensions().clears(instrument) && account <= HostileFlow.ACCOUNTS;
                account++) {
                Violation.unless(engine.position(account, instrument) == positions[instrument][account],
                    "events explain positions", instrument, account);
            }
        }
    }
}
