package io.everbook.engine.reference;

import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SelfTradePrevention;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Counts what a run met: commands, events, reasons, and each way of entering an order in each state that takes it; and
 * says what a run should meet.
 */
final class Coverage {
    private static final Map<Integer, String> FLAGS = Map.of(ReferenceOrder.REDUCE_ONLY, "reducing",
        ReferenceOrder.FOLLOWS, "following", ReferenceOrder.REST_AT_PROTECTION, "resting");

    private final Tally tally;
    private final Map<Integer, String> states = new HashMap<>();
    private final Map<Long, String> types = new HashMap<>();
    private Event accepted;

    Coverage(final Tally tally) {
        this.tally = tally;
    }

    void count(final byte[] command, final List<Event> events) {
        final int template = command.length < 4 ? -1 : new CommandBytes(command).template();
        tally.count("command", template < 0 ? "shorter than its header" : CommandBytes.lengthOf(template) < 0
            ? "of no known template" : CommandBytes.nameOf(template));
        events.forEach(this::count);
        events.forEach(event -> CustodyCoverage.count(tally, template, event));
    }

    private void count(final Event event) {
        tally.count("event", event.name());
        switch (event.name()) {
            case "CommandRefused", "CommandRejected" -> {
                tally.count(event.name(), event.text("reason"));
                tally.count("reason", event.text("reason"));
            }
            case "InstrumentDefined", "InstrumentStateChanged" ->
                states.put(event.integer("instrument"), event.text("state"));
            case "OrderAccepted" -> {
                accepted = event;
                types.put(event.number("orderId"), event.text("orderType"));
            }
            case "CommandAccepted" -> tally.count("done", CommandBytes.nameOf(event.integer("commandTemplate")));
            case "OrderAmended" -> restated(event);
            case "OrderInstructions" -> instructed(event);
            case "OrderCancelled", "OrderExpired" -> tally.count("end", event.text("reason"));
            case "MatchPrevented" -> tally.count("prevented", event.text("mode"));
            case "OrderTriggered" -> tally.count("triggered", types.get(event.number("orderId"))
                + (event.number("price") == CommandBytes.NULL ? " by a fill" : " by a price"));
            default -> {
            }
        }
    }

    private void instructed(final Event event) {
        if (accepted != null && accepted.number("orderId") == event.number("orderId")) {
            tally.count("accepted", accepted.text("orderType") + " " + accepted.text("timeInForce") + " in "
                + states.get(accepted.integer("instrument")) + " with " + event.text("selfTradePrevention"));
        }
        if (accepted != null) {
            FLAGS.forEach((flag, name) -> flagged(accepted, flag, name));
        }
        if (!"NULL_VAL".equals(event.text("contingency"))) {
            tally.count("list", event.text("contingency"));
        }
        accepted = null;
    }

    private void flagged(final Event order, final int flag, final String name) {
        if ((order.integer("execInst") & flag) != 0) {
            tally.count(name, order.text("orderType"));
            tally.count("accepted", name + " " + order.text("orderType") + " " + order.text("timeInForce"));
        }
    }

    private void restated(final Event event) {
        if (event.number("commandNumber") == 0) {
            tally.count(event.flag("priorityKept") ? "restated" : "moved", types.get(event.number("orderId")));
        }
    }

    private static List<String> ofVenues() {
        final List<String> expected = new ArrayList<>(List.of("end WOULD_NOT_REDUCE", "end NO_REFERENCE",
            "following PEGGED", "moved PEGGED", "restated LIMIT", "restated STOP", "restated TRAILING_STOP"));
        expected.addAll(ReferenceTies.CASES);
        Kinds.PROTECTABLE.forEach(type -> expected.add("resting " + type));
        Kinds.RESTING.forEach(time -> expected.add("accepted following PEGGED " + time));
        Stream.of(InstrumentState.values()).map(Terms::legalIn).flatMap(List::stream).distinct().forEach(terms ->
            expected.add("accepted reducing " + terms.type() + " " + terms.timeInForce()));
        return expected;
    }

    /** What a run of engines that know these families should have met by its end. */
    static List<String> expected(final Set<Family> families) {
        final List<String> expected = new ArrayList<>();
        Arrays.stream(Reason.values()).filter(reason -> reason != Reason.NONE && reason != Reason.NULL_VAL)
            .filter(reason -> Family.known(families, reason.name()))
            .forEach(reason -> expected.add("reason " + reason));
        Arrays.stream(CommandTable.values()).filter(row -> Family.known(families, row.text))
            .forEach(row -> expected.add("command " + row.text));
        EventReader.names().stream().filter(event -> Family.known(families, event))
            .forEach(event -> expected.add("event " + event));
        if (families.contains(Family.SPECIAL_ORDERS)) {
            expected.addAll(ofSpecialOrders());
        }
        if (families.contains(Family.LISTS)) {
            expected.addAll(List.of("list OCO", "list OTO", "list OTOCO", "triggered LIMIT by a fill",
                "triggered MARKET by a fill", "triggered STOP by a fill", "end CONTINGENCY"));
        }
        if (families.contains(Family.ACCOUNTS)) {
            expected.addAll(List.of("end DISCONNECTED", "end DEAD_MANS_SWITCH", "end KILL_SWITCH"));
        }
        if (families.contains(Family.QUOTES)) {
            expected.addAll(List.of("end REPLACED", "end MARKET_MAKER_PROTECTION", "done ProtectMarketMaker",
                "done SetCancelCountdown"));
        }
        if (families.contains(Family.VENUES)) {
            expected.addAll(ofVenues());
        }
        if (families.contains(Family.LIMITS)) {
            expected.add("done RaiseLimits");
        }
        if (families.contains(Family.AMOUNTS)) {
            expected.addAll(List.of("done DefineAsset", "done SetOrderLimits", "done SetBustWindow", "rule SIZ-1",
                "rule SIZ-2", "rule SIZ-3", "rule SIZ-4", "rule SIZ-5", "rule AST-2", "rule AST-3 at entry",
                "rule AST-3 in a correction", "rule AST-3 above 2^62", "done CloseAccount", "rule FEE-2",
                "rule AST-3 disables", "rule ICE-3 in an amend", "done ChangeSetting", "rule SHR-1 rows",
                "rule CLO-1 at entry", "rule CLO-1 cancels"));
        }
        if (families.contains(Family.CUSTODY)) {
            expected.addAll(CustodyCoverage.expected());
        }
        if (families.contains(Family.BALANCES)) {
            expected.add("end INSUFFICIENT_BALANCE");
        }
        return expected;
    }

    private static List<String> ofSpecialOrders() {
        final List<String> expected = new ArrayList<>(List.of("end GOOD_TILL_DATE", "end MINIMUM_QUANTITY",
            "end SELF_TRADE", "end EXECUTION_BAND", "end PROTECTION", "end CIRCUIT_BREAKER", "end AUCTION_REMAINDER",
            "end DAY_END", "end INSTRUMENT_CHANGED", "end INSTRUMENT_REMOVED", "end WRONG_STATE",
            "end OUTSIDE_BAND", "rule AUC-6", "rule AUC-6 keeps a schedule",
            "check ICE-1", "check SMP-1", "check STP-2", "check I17 auctions"));
        Stream.concat(Kinds.STOPS.stream(), Kinds.TRAILING.stream()).sorted()
            .forEach(type -> expected.add("triggered " + type + " by a price"));
        for (final InstrumentState state : InstrumentState.values()) {
            for (final Terms terms : Terms.legalIn(state)) {
                for (final SelfTradePrevention mode : SelfTradePrevention.values()) {
                    expected.add("accepted " + terms.type() + " " + terms.timeInForce() + " in " + state + " with "
                        + mode);
                }
            }
        }
        return expected;
    }
}
