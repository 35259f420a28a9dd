package io.everbook.testkit.verify.gateway;

import io.everbook.gateway.sandbox.FixClient;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A FIX client's view of its orders and fills, built only from the messages that it receives. The ClOrdID of a cancel
 * or replace must be the order's first ClOrdID followed by a dot and a suffix. Thread safe.
 */
final class FixBlotter {
    static final String TRADE_CANCELS = "tradeCancels";
    static final String ORDER_CANCELS = "ordersCancelledAsLost";
    static final String VOIDED_BY_NEWS = "fillsVoidedByNewsAlone";
    static final String NEWS = "voidNews";

    private static final Pattern VOID_RANGE = Pattern.compile("ExecIDs from (\\d+) to (\\d+) are void");

    /** The header, the trailer, and the fields that a drop copy adds. */
    private static final Set<String> ENVELOPE =
        Set.of("9", "10", "34", "43", "49", "52", "56", "97", "122", "447", "448", "452", "453", "797");

    private final Map<UUID, Entry> orders = new HashMap<>();
    private final Set<String> execIds = new HashSet<>();
    private final NavigableMap<Long, Integer> bodyHashes = new TreeMap<>();
    private final Map<String, Long> counts = new TreeMap<>();
    private final List<String> errors = new ArrayList<>();

    private static final class Entry {
        private final List<OrderEvent> events = new ArrayList<>();
        private final String name;
        private boolean awaitsRestatement;

        private Entry(final String name) {
            this.name = name;
        }

        private OrderEvent.State state() {
            return events.isEmpty() ? null : events.get(events.size() - 1).state();
        }
    }

    /** Applies a message whose fields are separated by bars. */
    synchronized void apply(final String message) {
        try {
            switch (FixClient.field(message, 35)) {
                case "8" -> onReport(message);
                case "9" -> count("cancelRejects", 1);
                case "B" -> onNews(message);
                default -> require("A01245".contains(FixClient.field(message, 35)), "an unexpected message", message);
            }
        } catch (final RuntimeException ex) {
            errors.add("an unreadable message (" + ex + "): " + message);
        }
    }

    private void onReport(final String report) {
        final String name = FixClient.field(report, 11).split("\\.")[0];
        final Entry order = orders.computeIfAbsent(JournalOrders.digest(name), absent -> new Entry(name));
        final String execType = FixClient.field(report, 150);
        final boolean isLost = String.valueOf(FixClient.field(report, 58)).startsWith("LOST");
        require(execIds.add(FixClient.field(report, 17)), "a repeated ExecID", report);
        count("reports", 1);
        count("reportsResent", report.contains("|43=Y|") ? 1 : 0);
        if ("8".equals(execType)) {
            require(isLost && order.events.isEmpty(), "an unexpected rejection", report);
            count("ordersRejectedAsLost", 1);
        } else if ("H".equals(execType)) {
            onTradeCancel(order, report);
        } else if ("D".equals(execType)) {
            require(OrderEvent.state(report).equals(order.state()), "a wrong restatement", report);
            order.awaitsRestatement = false;
            count("restatements", 1);
        } else if (isLost) {
            require(order.events.removeIf(event -> !event.isFill()), "a cancel of an unknown order", report);
            count(ORDER_CANCELS, 1);
        } else {
            onEvent(order, OrderEvent.parse(report), report);
        }
    }

    private void onEvent(final Entry order, final OrderEvent event, final String report) {
        order.events.add(event);
        count(switch (event.execType()) {
            case 'F' -> "fills";
            case '4' -> "cancels";
            case '5' -> "replaces";
            default -> "acceptances";
        }, 1);
        // A sum, because QuickFIX C++ reorders the fields.
        bodyHashes.put(event.execId(), Stream.of(report.split("\\|"))
            .filter(field -> !ENVELOPE.contains(field.substring(0, field.indexOf('='))))
            .mapToInt(String::hashCode).sum());
    }

    private void onTradeCancel(final Entry order, final String report) {
        final long execId = Long.parseLong(FixClient.field(report, 19));
        final long cumQty = OrderEvent.state(report).cumQty();
        require(order.events.removeIf(fill -> fill.isFill() && fill.execId() == execId
            && fill.state().cumQty() - fill.lastQty() == cumQty), "a trade cancel that reverses no fill", report);
        count(TRADE_CANCELS, 1);
    }

    private void onNews(final String news) {
        final MatchResult range = VOID_RANGE.matcher(news).results().findFirst().orElseThrow();
        final long first = Long.parseLong(range.group(1));
        final long last = Long.parseLong(range.group(2));
        final Predicate<OrderEvent> isVoid = event -> event.execId() >= first && event.execId() <= last;
        for (final Entry order : orders.values()) {
            count(VOIDED_BY_NEWS, order.events.stream().filter(isVoid).filter(OrderEvent::isFill).count());
            order.events.removeIf(isVoid);
            order.awaitsRestatement = order.state() != null && order.state().leavesQty() > 0;
        }
        bodyHashes.subMap(first, true, last, true).clear();
        count(NEWS, 1);
    }

    /** Returns every invalid message, and every order whose history differs from the journal's. */
    synchronized List<String> differences(final List<JournalOrders.History> journal) {
        final List<String> differences = new ArrayList<>(errors);
        final Map<UUID, Entry> unmatched = new HashMap<>(orders);
        for (final JournalOrders.History expected : journal) {
            final Entry order = unmatched.remove(expected.name());
            if (order == null) {
                differences.add("an order that was not reported, or was entered twice: " + expected);
            } else if (!order.events.equals(expected.events())) {
                differences.add(order.name + " is " + order.events + ", but the journal has " + expected.events());
            } else if (order.awaitsRestatement) {
                differences.add(order.name + " was live at the promotion, but was not restated");
            }
        }
        unmatched.values().stream().filter(order -> !order.events.isEmpty())
            .forEach(order -> differences.add(order.name + " is not in the journal: " + order.events));
        return differences;
    }

    /** Whether the given event or a later one has been reported. */
    synchronized boolean hasReached(final long execId) {
        return bodyHashes.ceilingKey(execId) != null;
    }

    /** Returns a hash of the body of each valid report, by ExecID. */
    synchronized Map<Long, Integer> bodyHashes() {
        return new HashMap<>(bodyHashes);
    }

    synchronized Map<String, Long> counts() {
        return new TreeMap<>(counts);
    }

    private void count(final String name, final long increment) {
        counts.merge(name, increment, Long::sum);
    }

    private void require(final boolean condition, final String problem, final String message) {
        if (!condition) {
            errors.add(problem + ": " + message);
        }
    }
}
