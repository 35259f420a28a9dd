package io.everbook.gateway.random;

import io.everbook.gateway.Gateway;
import io.everbook.gateway.sandbox.FixClient;
import io.everbook.gateway.sandbox.Signer;
import io.everbook.gateway.sandbox.SocketClient;
import io.everbook.protocol.EndReason;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** Trades over FIX. Responses must come in the order of the requests, and reports in the order of the events. */
final class FixTrader extends Trader {
    private final Deque<Step> requests = new ArrayDeque<>();
    private final List<Fields> received = new ArrayList<>();
    /** Each order as of the last message checked. */
    private final Map<Long, OrderState> orders = new TreeMap<>();
    private final Map<Long, Fields> confirmedTerms = new HashMap<>();
    /** The orders that cancels and replaces concerned, by their ClOrdIDs. The engine does not keep all of these. */
    private final Map<String, Set<Long>> aliases = new HashMap<>();
    private final Set<Long> massStatusIds = new HashSet<>();
    private FixClient line;
    private int sent;
    private int checked;
    private long sequence;
    private long roundSequence;

    FixTrader(final int session, final Oracle oracle, final Consumer<String> coverage) {
        super(session, oracle, coverage);
    }

    @Override
    SocketClient connect(final Gateway gateway, final Signer signer) {
        line =
            new FixClient(SocketClient.connect(gateway.fixPort()), session, "EVERBOOK").next(++sent).logOn(signer, "");
        receive().expect(35, 'A');
        checkResend();
        return line;
    }

    private void checkResend() {
        write("2", "7=1|16=" + received.size(), true);
        for (int number = 1; number <= received.size();) {
            final Fields again = Fields.parse(line.receive()).expect(34, number).expect(43, 'Y');
            if (again.is(35, 4)) {
                assertThat(received.subList(number - 1, (int) again.number(36) - 1)).as("skipped by a gap fill")
                    .allMatch(FixTrader::isSessionMessage);
                number = (int) again.number(36);
            } else {
                assertThat(again.without(9, 10, 43, 52, 122)).as("a resent message")
                    .hasToString(received.get(number++ - 1).without(9, 10, 52).toString());
                coverage.accept("resent");
            }
        }
    }

    private static boolean isSessionMessage(final Fields message) {
        return message.get(35).matches("[A01]");
    }

    @Override
    void send(final Step request) {
        requests.addLast(request);
        write(
            request.type(), request.text() + (request.type().matches("[DFGq]") ? "|60=" + FixClient.now() : ""), false);
    }

    private void write(final String type, final String fields, final boolean flushes) {
        sent++;
        line.write(line.frame(type, FixClient.now(), fields), flushes);
    }

    private Fields receive() {
        final Fields message = Fields.parse(CaseRunner.receive(line));
        received.add(message);
        return message.expect(34, received.size()).require(!message.get(35).matches("[235]"), "unexpected message");
    }

    @Override
    void receiveAll() {
        write("1", "112=sync", true);
        Fields message;
        do {
            message = receive();
        } while (!message.is(112, "sync"));
    }

    @Override
    void check(final long fromSequence) {
        roundSequence = fromSequence;
        while (checked < received.size()) {
            final Fields message = received.get(checked++);
            if (!isSessionMessage(message)) {
                inContext(requests.peekFirst(), message, () -> checkMessage(message));
            }
        }
        assertThat(requests).as("requests without a response").isEmpty();
    }

    private void checkMessage(final Fields message) {
        if (message.is(35, 8) && !message.get(150).matches("[8I]")) {
            checkEvent(message, nextFact(message, 17));
            return;
        }
        message.require(!requests.isEmpty(), "a response should have a request");
        final Step request = message.is(912, 'N') ? requests.getFirst() : requests.removeFirst();
        switch (request.type()) {
            case "D" -> checkOrderReject(request.fields(), message.expect(35, 8));
            case "F", "G" -> checkCancelReject(
                request.fields(), message.expect(35, 9).expect(434, "F".equals(request.type()) ? 1 : 2));
            case "H" -> checkStatus(request.fields(), message.expect(150, 'I').expect(790, request.fields().get(790)));
            case "AF" -> checkMassStatus(request.fields(), message.expect(150, 'I'));
            case "q" -> checkMassCancel(request.fields(), message.expect(35, 'r'));
            default -> checkQuotes(request.fields(), message.expect(35, 'b'));
        }
        coverage.accept(request.type() + (request.type().matches("[DFG]") ? " rejected" : ""));
    }

    private void checkEvent(final Fields report, final Oracle.Fact fact) {
        final OrderState order = fact.order();
        sequence = fact.sequence();
        orders.put(order.id(), order);
        checkState(report.expect(150, execType(fact)), order);
        if (fact.trade() != null) {
            report.expect(527, fact.trade().id()).expectPrice(31, fact.trade().price())
                .expectQuantity(32, fact.trade().quantity());
        }
        if (report.get(150).matches("[GH]")) {
            report.require(received.subList(0, checked - 1).stream().anyMatch(earlier -> earlier.is(17, report.get(19))
                && earlier.is(527, report.get(527)) && earlier.is(37, order.id())), "19 should name the fill");
        }
        if (fact.isAnswer()) {
            checkConfirmation(requests.removeFirst(), report, fact);
        } else {
            report.require(order.entry.isQuote() || order.isNamed(report.get(11))
                || order.end != null && aliases(report.get(11)).contains(order.id()),
                "11 should name the order");
        }
    }

    private void checkState(final Fields report, final OrderState order) {
        FixTerms.checkState(report, order);
        final Oracle.Live live = oracle.at(sequence).live().get(order.id());
        if (live != null) {
            FixTerms.checkLive(report, live);
        }
    }

    private static char execType(final Oracle.Fact fact) {
        return switch (fact.kind()) {
            case ACCEPTED -> '0';
            case TRADED -> 'F';
            case AMENDED, TRIGGERED, DECREMENTED -> fact.isAnswer() ? '5' : fact.order().isLive() ? 'D' : '4';
            case ENDED -> FixTerms.status(fact.order()) == '2' ? '5' : FixTerms.status(fact.order());
            case BUSTED -> 'H';
            case CORRECTED -> 'G';
        };
    }

    private void checkConfirmation(final Step step, final Fields report, final Oracle.Fact fact) {
        final Fields request = step.fields();
        final OrderState order = fact.order();
        final Oracle.Moment moment = nextChange(request);
        assertThat(moment.facts()).as("the oldest unconfirmed change").contains(fact);
        // A replace closes an order as Canceled if a bust has meanwhile taken all its fills.
        final char replaced = order.end == EndReason.AMENDED_BELOW_EXECUTED ? execType(fact) : '5';
        report.expect(11, request.get(11)).expect(150, Map.of("D", '0', "F", '4', "G", replaced).get(step.type()));
        coverage.accept(step.type());
        if (request.has(41)) {
            checkTarget(request.has(37) && !idsByName.containsKey(request.get(41)) ? request.without(41) : request,
                37, 41, order);
            request.expect(55, order.symbol()).expect(54, FixTerms.side(order));
            report.require(fact.before().isNamed(report.get(41)), "41 should be the last accepted ClOrdID");
        }
        if (request.has(40)) {
            final Fields earlier = confirmedTerms.getOrDefault(order.id(), request);
            FixTerms.checkApplied(request, earlier, fact, moment.live().get(order.id()));
            final OrderState whenSent = oracle.at(roundSequence).orders().get(order.id());
            FixTerms.checkQuantity(request, order, order.busted - (whenSent == null ? 0 : whenSent.busted));
            confirmedTerms.put(order.id(), earlier.with(request.toString()));
        }
        if (order.end == null) {
            nameOrder(request, 11, order);
        } else {
            aliases(request.get(11)).add(order.id());
        }
    }

    private Set<Long> aliases(final String name) {
        return aliases.computeIfAbsent(name, first -> new HashSet<>());
    }

    /** Returns the order that a response must describe, or null. It may, but need not, resolve an alias. */
    private OrderState named(final Fields request, final int nameTag, final Fields response) {
        final String name = request.get(nameTag);
        final long alias = aliases(name).stream().filter(id -> response.is(37, id)).findAny().orElse(0L);
        final long byName = idsByName.getOrDefault(name, alias);
        return response.is(37, byName) ? orders.get(byName)
            : orders.getOrDefault(request.number(37), orders.get(byName));
    }

    private void checkOrderReject(final Fields request, final Fields report) {
        final OrderState existing = named(request, 11, report);
        if (request.has(97) && report.is(150, 'I')) {
            checkStatus(request, report);
            return;
        }
        report.expect(150, 8).expect(11, request.get(11))
            .require(existing != null || !report.is(103, 6), "a new ClOrdID is not a duplicate");
        if (existing != null && (existing.isLive() || report.is(103, 6) || !report.is(39, 8))) {
            checkState(report, existing);
        } else {
            report.expect(39, 8).expectQuantity(14, 0).expectQuantity(151, 0);
        }
    }

    private void checkCancelReject(final Fields request, final Fields reject) {
        final OrderState order = named(request, 41, reject);
        reject.expect(11, request.get(11));
        if (order == null) {
            reject.expect(39, 8);
            return;
        }
        final boolean hasWrongId = request.has(37) && !request.is(37, order.id());
        reject.expect(37, order.id()).expect(39, FixTerms.status(order))
            .require(hasWrongId || !reject.is(102, 1) && !(order.isLive() && reject.is(102, 0)),
                "102 should fit " + order);
        final boolean isNewName = !idsByName.containsKey(request.get(11)) && aliases(request.get(11)).isEmpty();
        aliases(request.get(11)).add(order.id());
        final Fields terms = confirmedTerms.get(order.id());
        final boolean changesOnlyQuantity = (request.has(40) ? request : terms.with(request.toString()))
            .without(11, 37, 38, 41, 97).equals(terms.without(11, 37, 38, 41, 97));
        if (order.isLive() && order.isNamed(request.get(41)) && changesOnlyQuantity && isNewName && !hasWrongId) {
            reject.require(reject.get(58).matches("(?!INVALID_(FIELD|COMBINATION)|DUPLICATE)[A-Z_]+"),
                "unchanged fields should be accepted");
        }
    }

    private void checkStatus(final Fields request, final Fields report) {
        final OrderState order = named(request, 11, report);
        if (order == null) {
            report.expect(39, 8).expect(103, 5);
        } else {
            checkState(report, order);
        }
    }

    private Stream<OrderState> liveInScope(final Fields request) {
        return orders.values().stream().filter(order -> order.isLive() && isInScope(request, order));
    }

    private boolean isInScope(final Fields request, final OrderState order) {
        return order.entry.session() == session && (!request.has(55) || request.is(55, order.symbol()))
            && (!request.has(54) || request.is(54, FixTerms.side(order)))
            && (!request.has(117) || order.entry.isQuote());
    }

    private void checkMassStatus(final Fields request, final Fields report) {
        report.expect(584, request.get(584));
        if (!report.is(911, 0)) {
            final OrderState order = orders.get(report.number(37));
            checkState(report, order);
            report.require(isInScope(request, order) && massStatusIds.add(order.id()), "it should not be listed");
        }
        if (report.is(912, 'Y')) {
            report.expect(911, massStatusIds.size());
            assertThat(liveInScope(request)).as("listed").allMatch(order -> massStatusIds.contains(order.id()));
            massStatusIds.clear();
        }
    }

    /** The events of a mass request, which are reported before its response. */
    private List<Oracle.Fact> massChanges(final Fields request) {
        final List<Oracle.Fact> facts = new ArrayList<>();
        while (!oracle.unconfirmed(session).isEmpty() && oracle.unconfirmed(session).peek().sequence() <= sequence) {
            facts.addAll(nextChange(request).facts());
        }
        return facts;
    }

    private void checkMassCancel(final Fields request, final Fields report) {
        report.expect(11, request.get(11)).expect(531, request.get(530)).expect(533, checkCancelled(request));
    }

    private int checkCancelled(final Fields request) {
        final List<OrderState> cancelled = massChanges(request).stream().map(Oracle.Fact::order)
            .filter(order -> order.end == EndReason.MASS_CANCEL || order.end == EndReason.REPLACED).toList();
        assertThat(cancelled).as("cancelled orders").allMatch(order -> isInScope(request, order));
        assertThat(liveInScope(request)).as("orders that should be cancelled").isEmpty();
        return cancelled.size();
    }

    private void checkQuotes(final Fields request, final Fields response) {
        response.expect(117, request.get(117));
        if (response.is(297, 5)) {
            assertThat(massChanges(request)).as("changes by a rejected request").isEmpty();
            assertThat(request.has(298) ? liveInScope(request) : Stream.<OrderState>empty())
                .as("quotes that cannot be cancelled").isEmpty();
        } else if (request.has(298)) {
            checkCancelled(request);
        } else {
            final List<OrderState> quotes = Stream.concat(
                massChanges(request).stream().map(Oracle.Fact::order).filter(order -> isInScope(request, order)),
                liveInScope(request)).toList();
            for (final int side : new int[] {1, 2}) {
                assertThat(quotes).as("quotes").anyMatch(quote -> FixTerms.side(quote) == side
                    && quote.price == request.units(131 + side, Fields.PRICE_PLACES)
                    && quote.leaves == request.units(133 + side, Fields.QUANTITY_PLACES));
            }
            liveInScope(request).forEach(quote -> request.expectPrice(131 + FixTerms.side(quote), quote.price));
        }
    }
}
