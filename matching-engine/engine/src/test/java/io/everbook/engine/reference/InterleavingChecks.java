package io.everbook.engine.reference;

import io.everbook.engine.BookView;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.VenueView;
import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Side;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What must hold, record by record, when commands arrive while work is pending (WRK-2). */
final class InterleavingChecks {
    private static final Set<InstrumentState> MATCHING =
        EnumSet.of(InstrumentState.CONTINUOUS, InstrumentState.LIMIT_ONLY, InstrumentState.POST_ONLY);
    private static final Set<String> CANCELS = Set.of("REQUESTED", "MASS_CANCEL", "REPLACED");

    private final MatchingEngine engine;
    private final boolean isHostile;
    private final Tally tally;
    /** The book of each frozen instrument as it was paused, or as the last cancel left it. */
    private final Map<Integer, List<Long>> frozen = new HashMap<>();
    private final Map<Long, Event> accepted = new HashMap<>();
    private final Set<Integer> disabled = new HashSet<>();
    private final CustodyInvariants custody;
    private final CancelChecks cancels;
    private boolean wasDue;

    InterleavingChecks(final MatchingEngine engine, final boolean isHostile, final Tally tally) {
        this.engine = engine;
        this.isHostile = isHostile;
        this.tally = tally;
        this.custody = new CustodyInvariants(tally);
        this.cancels = new CancelChecks(engine, tally);
    }

    /** The command is null in a record without a client's command. */
    void record(final CommandBytes command, final List<Event> events) {
        cancels.record(command, events);
        events.forEach(this::see);
        if (!isHostile) {
            custody.record(engine, events);
        }
        frozen.forEach((id, book) -> tally.require("WRK-2 frozen book", book.equals(levels(id)), events::toString));
        final boolean isDue = engine.nextDueNs() <= engine.timeNs();
        if (wasDue && !isDue) {
            checkAtRest();
        }
        wasDue = isDue;
    }

    /** A session's orders in frozen instruments. */
    List<VenueView.LiveOrder> frozenOrders(final int session) {
        final List<VenueView.LiveOrder> orders = new ArrayList<>();
        if (!frozen.isEmpty()) {
            engine.venue().forEachOrder(orders::add);
            orders.removeIf(order -> order.session() != session || !frozen.containsKey(order.instrument()));
        }
        return orders;
    }

    private void see(final Event event) {
        switch (event.name()) {
            case "MatchingPaused" -> {
                tally.count("paused", event.number("orderId") == 0 ? "other" : "taker");
                frozen.put(event.integer("instrument"), levels(event.integer("instrument")));
            }
            case "MatchingResumed" -> frozen.remove(event.integer("instrument"));
            case "OrderAccepted" -> accepted.put(event.number("orderId"), event);
            case "OrderCancelled", "OrderExpired" -> ended(accepted.remove(event.number("orderId")), event);
            case "AccountChanged", "AccountDefined" -> switched(event);
            case "OrderExecuted", "InstrumentStateChanged", "OrderTriggered", "OrderAmended" ->
                tally.require("WRK-2 frozen book", !frozen.containsKey(event.integer("instrument")), event::toString);
            default -> {
            }
        }
    }

    private void ended(final Event order, final Event end) {
        if (CANCELS.contains(end.text("reason")) && frozen.containsKey(end.integer("instrument"))) {
            tally.count("frozen", "cancel");
            frozen.put(end.integer("instrument"), levels(end.integer("instrument")));
        }
        if (order.text("timeInForce").equals("FOK") && !isHostile) {
            tally.require("WRK-2 fill or kill", end.number("executedQuantity") == 0, end::toString);
        }
    }

    private void switched(final Event event) {
        if (event.is("AccountChanged") && !event.flag("enabled")) {
            disabled.add(event.integer("account"));
        } else {
            disabled.remove(event.integer("account"));
        }
    }

    private void checkAtRest() {
        tally.require("WRK-1 work ends", frozen.isEmpty(), frozen::toString);
        cancels.checkAtRest();
        engine.venue().forEachOrder(order -> tally.require("WRK-2 kill switch",
            !disabled.contains(accepted.get(order.orderId()).integer("account")), order::toString));
        for (final VenueView.Listing listing : engine.venue().instruments()) {
            final BookView book = engine.book(listing.id());
            tally.require("WRK-2 uncrossed book", !MATCHING.contains(listing.state()) || book.levels(Side.BUY) == 0
                || book.levels(Side.SELL) == 0 || book.price(Side.BUY, 0) < book.price(Side.SELL, 0),
                listing::toString);
        }
    }

    private List<Long> levels(final int instrument) {
        final BookView book = engine.book(instrument);
        final List<Long> levels = new ArrayList<>();
        for (final Side side : List.of(Side.BUY, Side.SELL)) {
            for (int level = 0; book != null && level < book.levels(side); level++) {
                levels.addAll(List.of(book.price(side, level), book.quantity(side, level)));
            }
        }
        return levels;
    }
}
