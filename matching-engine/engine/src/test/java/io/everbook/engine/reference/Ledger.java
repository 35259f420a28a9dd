package io.everbook.engine.reference;

import io.everbook.engine.BookView;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * The books as the fast engine's events alone tell of them, and the invariants that can be judged from there: I13, I14
 * and I16 to I20, ids (ID-1) and links (design rule 15). It knows neither engine's inside.
 */
final class Ledger {
    private static final Set<String> OF_TAKERS = Set.of(
        "SELF_TRADE", "CONTINGENCY", "WRONG_STATE", "INSUFFICIENT_BALANCE", "MARKET_MAKER_PROTECTION",
        "WOULD_NOT_REDUCE", "NO_REFERENCE");

    private final Tally tally;
    private final Map<Long, LedgerOrder> live = new HashMap<>();
    private final Set<Long> everUsed = new HashSet<>();
    private final Set<String> clientIds = new HashSet<>();
    private final Map<Integer, LedgerBook> books = new LinkedHashMap<>();
    private final Map<Integer, long[]> links = new HashMap<>();
    private final Set<Integer> touched = new TreeSet<>();
    private int logicVersion;
    private long executionId;
    private LedgerOrder accepted;
    private LedgerOrder taker;
    private boolean takerEntersHere;
    private Event otherFill;
    private Event otherPrevented;

    Ledger(final Tally tally) {
        this(tally, 1);
    }

    Ledger(final Tally tally, final int logicVersion) {
        this.tally = tally;
        this.logicVersion = logicVersion;
    }

    void record(final List<Event> events) {
        touched.clear();
        for (int i = 0; i < events.size(); i++) {
            header(events.get(i), i == events.size() - 1);
            event(events.get(i));
        }
        require("I14", otherFill == null && otherPrevented == null, "a fill without its other side", otherFill);
        settleTaker();
        books.values().forEach(book -> book.uncrosses = false);
        touched.forEach(instrument -> require("I16", !books.get(instrument).isCrossed(),
            "crossed or locked", instrument));
    }

    private void header(final Event event, final boolean last) {
        require("R15 last of record", event.flag("lastOfRecord") == last, "lastOfRecord", event);
        if (!event.numbered()) {
            require("R15 signals", event.number("eventNumber") == 0 && event.number("previousSequence") == 0
                && !event.flag("terminal"), "a signal with numbers", event);
            return;
        }
        final long[] link = links.computeIfAbsent(event.integer("session"), session -> new long[2]);
        require("R15 links", event.number("executionId") == executionId + 1
            && event.number("eventNumber") == link[0] + 1 && event.number("previousSequence") == link[1],
            "links after", executionId, link[0], link[1], event);
        executionId++;
        link[0]++;
        link[1] = event.number("sequence");
    }

    private void event(final Event event) {
        switch (event.name()) {
            case "OrderAccepted" -> accepted(event);
            case "OrderInstructions" -> instructed(event);
            case "OrderExecuted" -> executed(event);
            case "MatchPrevented" -> prevented(event);
            case "OrderTriggered" -> triggered(event);
            case "OrderDisplayed" -> displayed(event);
            case "OrderCancelled" -> cancelled(event);
            case "OrderExpired" -> expired(event);
            case "LogicVersionChanged" -> logicVersion = event.integer("logicVersion");
            case "OrderAmended" -> amended(event);
            default -> ofInstrument(event);
        }
    }

    private void ofInstrument(final Event event) {
        switch (event.name()) {
            case "InstrumentDefined" -> books.computeIfAbsent(
                event.integer("instrument"), id -> new LedgerBook(event.text("state")));
            case "InstrumentStateChanged" -> changed(event);
            case "InstrumentRulesChanged" -> bookOf(event).sharesPrices = !"FIFO".equals(event.text("allocation"));
            case "Uncrossed" -> bookOf(event).uncross(event.number("price"));
            default -> {
            }
        }
    }

    /** Whoever took has come to rest by then, a hidden order without an event; but for the one that a breaker stops. */
    private void changed(final Event event) {
        if (!"CIRCUIT_BREAKER".equals(event.text("reason"))) {
            settleTaker();
        }
        bookOf(event).state = event.text("state");
    }

    private LedgerBook bookOf(final Event event) {
        return books.get(event.integer("instrument"));
    }

    private LedgerBook bookOf(final LedgerOrder order) {
        return books.get(order.instrument);
    }

    private void accepted(final Event event) {
        final LedgerOrder order = new LedgerOrder(event, event.clientId());
        require("ID-1 order ids", everUsed.add(order.id) && order.id >>> 48 == event.number("partition"),
            "order id used before, or of another partition", event);
        named(order, event);
        live.put(order.id, order);
        accepted = order;
        touched.add(order.instrument);
        order.pending = !event.flag("terminal") && order.isSpecial();
        if (order.place == LedgerOrder.Place.TAKING && !order.pending) {
            begin(order, true);
        }
    }

    private void begin(final LedgerOrder order, final boolean enters) {
        settleTaker();
        order.place = LedgerOrder.Place.TAKING;
        taker = order;
        takerEntersHere = enters;
    }

    /** Of a list's orders, those behind a working order wait for it. */
    private void instructed(final Event event) {
        final LedgerOrder order = live.get(event.number("orderId"));
        require("I13", order != null && order.isSpecial(), "instructions of no special order", event);
        order.displaysNothing = event.number("displayQuantity") == 0;
        if (order == accepted) {
            order.pending &= Set.of("OTO", "OTOCO", "BRACKET").contains(event.text("contingency"));
            order.place = order.pending ? LedgerOrder.Place.PARKED : order.place;
            accepted = null;
        }
    }

    private void named(final LedgerOrder order, final Event event) {
        require("ID-2 client ids", !order.clientId.isNone() && clientIds.add(order.ownersName()),
            "client order id in use", event);
    }

    private LedgerOrder order(final Event event) {
        final LedgerOrder order = live.get(event.number("orderId"));
        require("I13", order != null, "no such live order", event);
        require("I13", order.session == event.number("session") && (event.is("OrderDisplayed")
            || order.clientId.equals(event.clientId()) || event.is("OrderAmended")), "another's order", event);
        touched.add(order.instrument);
        return order;
    }

    private void executed(final Event event) {
        final LedgerOrder order = order(event);
        if (otherFill == null) {
            first(order, event);
            otherFill = event;
        } else {
            second(order, event);
            otherFill = null;
        }
        order.executed += event.number("quantity");
        require("I13", event.number("quantity") > 0 && order.open() >= 0
            && order.open() == event.number("leavesQuantity")
            && order.executed == event.number("executedQuantity"), "quantities of ", order, event);
        order.tip = "AUCTION".equals(event.text("liquidity")) ? Math.min(order.tip, order.open())
            : order.tip - (order.hidden ? 0 : event.number("quantity"));
        if (order.open() == 0) {
            finish(order);
        }
    }

    private void first(final LedgerOrder order, final Event event) {
        if ("AUCTION".equals(event.text("liquidity"))) {
            settleTaker();
            require("I14", order.buy, "an auction's seller before its buyer", event);
            inCall(order, event);
        } else {
            require("I14", order == taker && "TAKER".equals(event.text("liquidity")), "taker's fill out of turn",
                event);
        }
        final long expected = ++bookOf(order).tradeId;
        require("I14", event.number("tradeId") == expected, "trade id not", expected, event);
    }

    private void second(final LedgerOrder order, final Event event) {
        require("I14", !event.text("side").equals(otherFill.text("side"))
            && event.number("price") == otherFill.number("price")
            && event.number("quantity") == otherFill.number("quantity")
            && event.number("tradeId") == otherFill.number("tradeId")
            && event.number("instrument") == otherFill.number("instrument"), "two sides differ", event);
        if ("AUCTION".equals(event.text("liquidity"))) {
            inCall(order, event);
        } else {
            made(order, event);
            require("I18", event.number("price") == order.price, "not the maker's price", event);
            require("I18", taker.allows(order.price), "beyond the taker's limit", event);
            require("I19 post-only", !taker.isPostOnly(), "a post-only order took", event);
            require("I16 states", bookOf(order).matches(), "a trade in", bookOf(order).state, event);
        }
    }

    private void inCall(final LedgerOrder order, final Event event) {
        require("I17 auctions", bookOf(order).firstOfCall(order.buy) == order, "an order passed", event);
        require("I18", order.allows(event.number("price")) && event.number("price") == bookOf(order).callPrice,
            "beyond the limit, or not the call's price", event);
    }

    private void made(final LedgerOrder maker, final Event event) {
        require("I17", bookOf(maker).isNext(maker), "an order passed", bookOf(maker).side(maker.buy), event);
        require("I17 tips", maker.hidden || event.number("quantity") <= maker.tip, "more than shows", event);
    }

    private void prevented(final Event event) {
        final LedgerOrder order = order(event);
        final long quantity = event.number("quantity");
        if (otherPrevented == null) {
            final long expected = ++bookOf(order).preventedMatchId;
            require("SMP-1", order == taker && event.number("preventedMatchId") == expected, "out of turn", event);
            otherPrevented = event;
        } else {
            require("SMP-1", otherPrevented.number("otherOrderId") == order.id
                && otherPrevented.number("quantity") == quantity && quantity > 0
                == "DECREMENT".equals(event.text("mode")), "two sides differ", event);
            made(order, event);
            otherPrevented = null;
        }
        order.prevented += quantity;
        order.tip -= order.hidden ? 0 : quantity;
        require("I13", order.open() == event.number("leavesQuantity") && order.open() >= 0, "leaves", event);
        if (order.open() == 0) {
            finish(order);
        }
    }

    private void triggered(final Event event) {
        final LedgerOrder order = order(event);
        require("STP-2", order.place == LedgerOrder.Place.PARKED, "elected though not parked", order, event);
        bookOf(order).uncrosses &= !order.pending;
        if (order.pending && order.isStop()) {
            order.pending = false;
        } else {
            begin(order, true);
        }
    }

    private void displayed(final Event event) {
        final LedgerOrder order = order(event);
        final long quantity = event.number("quantity");
        final boolean refreshes = event.number("displayId") != order.id;
        require("ICE-1", order.isSpecial() && quantity > 0 && quantity <= order.open()
            && (!refreshes || order.place == LedgerOrder.Place.RESTING && order.tip == 0), "shown: ", order, event);
        require("ICE-1", order.price == event.number("price") || order == taker && order.isMarket(), "price", event);
        bookOf(order).remove(order);
        order.price = event.number("price");
        bookOf(order).rest(order, quantity);
    }

    /**
     * A hidden order that due work has triggered rests without an event, and so does a market order in an auction. The
     * command may then cancel it.
     */
    private void cancelled(final Event event) {
        final LedgerOrder order = order(event);
        require("I19 reasons", order != taker || !takerEntersHere || order.place != LedgerOrder.Place.TAKING
            || order.displaysNothing || order.isMarket() && !bookOf(order).matches()
            || OF_TAKERS.contains(event.text("reason")), "a new order cancelled", event);
        ended(order, event);
    }

    private void ended(final LedgerOrder order, final Event event) {
        require("I13", event.number("quantity") == order.open() && (order.open() > 0 || order.original == 0)
            && event.number("executedQuantity") == order.executed && event.number("price") == order.price,
            "quantities or price of ", order, event);
        order.ended += event.number("quantity");
        finish(order);
    }

    private void expired(final Event event) {
        final LedgerOrder order = order(event);
        final boolean enters = order == taker && order.place == LedgerOrder.Place.TAKING;
        final String time = order.timeInForce;
        final boolean may = switch (event.text("reason")) {
            case "FILL_OR_KILL" -> enters && "FOK".equals(time) && order.executed == 0;
            case "MINIMUM_QUANTITY" -> enters && order.isSpecial() && order.executed == 0;
            case "IMMEDIATE_OR_CANCEL" -> enters && "IOC".equals(time);
            case "MARKET_REMAINDER", "PROTECTION" -> enters && order.isMarket();
            case "EXECUTION_BAND", "CIRCUIT_BREAKER" -> enters;
            case "AUCTION_REMAINDER" -> order.isMarket() || time.startsWith("AT_");
            default -> !enters && !time.startsWith("AT_");
        };
        require("I19 time in force", may, "expired", order, event);
        ended(order, event);
    }

    private void amended(final Event event) {
        final LedgerOrder order = order(event);
        final boolean kept = event.flag("priorityKept");
        final boolean isTriggeredLimit = order.isStop() && order.place == LedgerOrder.Place.TAKING;
        if (!kept && event.number("commandNumber") == 0 && (order.isMarket() || isTriggeredLimit)) {
            require("I19 reasons", order.isStop() && order.place != LedgerOrder.Place.PARKED, "parked again", event);
            bookOf(order).remove(order);
            order.place = LedgerOrder.Place.PARKED;
        }
        final boolean keeps = event.number("price") == order.price
            && event.number("quantity") <= order.original - order.prevented;
        // Logs of earlier rules must give what they gave: there the unchanged leg of a pair went to the tail.
        final boolean asOnce = logicVersion < 3 && !event.flag("terminal")
            && event.number("quantity") == order.original - order.prevented;
        require("I17 amends", kept == keeps || asOnce || order.place == LedgerOrder.Place.PARKED, "priority", order,
            event);
        if (order == taker && !(kept && event.number("commandNumber") == 0)) {
            settleTaker();
        }
        clientIds.remove(order.ownersName());
        order.clientId = event.clientId();
        named(order, event);
        if (!kept && order.place != LedgerOrder.Place.PARKED) {
            bookOf(order).remove(order);
            begin(order, false);
        }
        order.price = event.number("price");
        order.original = event.number("quantity") + order.prevented;
        order.tip = Math.min(order.tip, order.open());
        require("I13", order.open() == event.number("leavesQuantity") && order.open() > 0, "leaves", event);
    }

    private void finish(final LedgerOrder order) {
        require("I13", order.original == order.executed + order.prevented + order.ended, "finished", order);
        live.remove(order.id);
        clientIds.remove(order.ownersName());
        bookOf(order).remove(order);
    }

    /** A taker that is still live when something else begins has come to rest. */
    private void settleTaker() {
        final LedgerOrder order = taker;
        taker = null;
        if (order != null && order.place == LedgerOrder.Place.TAKING && live.containsKey(order.id)) {
            final LedgerBook book = bookOf(order);
            require("I19 time in force", !book.matches() || book.uncrosses || !order.isMarket()
                && !Set.of("IOC", "FOK").contains(order.timeInForce), "rests: ", order);
            book.rest(order, order.isSpecial() ? 0 : order.open());
            require("I17", book.uncrosses || !book.isCrossed(), "rests though marketable", order,
                book.side(!order.buy));
        }
    }

    void compareBooks(final IntFunction<BookView> views, final boolean all) {
        for (final int instrument : all ? books.keySet() : touched) {
            final BookView view = views.apply(instrument);
            final String difference = view == null ? null : books.get(instrument).difference(view);
            require("I20", difference == null, difference);
        }
    }

    int liveOrders() {
        return live.size();
    }

    List<Long> restingIds() {
        return books.values().stream().flatMap(book -> Stream.of(book.bids, book.asks)).flatMap(Set::stream)
            .map(order -> order.id).toList();
    }

    private void require(
        final String invariant, final boolean holds, final String what, final Object... about) {
        tally.count("check", invariant);
        if (!holds) {
            throw new AssertionError(invariant + " violated: " + what + " " + Arrays.toString(about));
        }
    }
}
