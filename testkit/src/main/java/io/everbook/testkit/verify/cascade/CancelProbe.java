package io.everbook.testkit.verify.cascade;

import io.everbook.api.CancelOrder;
import io.everbook.api.EventListener;
import io.everbook.api.TradingSession;
import io.everbook.protocol.LogonAcceptedDecoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.Reason;
import io.everbook.testkit.flow.Pacer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Cancels resting orders in both instruments in turn, open loop at 200 a second, and replaces them. Latency is measured
 * from the intended send time.
 */
final class CancelProbe implements EventListener {
    private static final int RATE = 200;
    private static final int RESTING = 1_000;
    private static final double LIMIT_MS = 1_000;

    private final Map<Integer, Queue<Long>> resting =
        Map.of(CascadeMarket.PERPETUAL, new ArrayDeque<>(), CascadeMarket.SPOT, new ArrayDeque<>());
    private final Queue<Integer> toReplace = new ArrayDeque<>();
    private final Map<Long, Cancel> open = new HashMap<>();
    private final List<Response> responses = new ArrayList<>();
    private final CascadeMarket market;

    private Pacer pacer;
    private long sent;
    private long logonNs;
    private long ordersRejected;

    private record Cancel(int instrument, long intendedNs) {
    }

    private record Response(Cancel cancel, Reason reason, long sequence, long receivedNs) {
        double latencyMs() {
            return TimeUnit.NANOSECONDS.toMicros(receivedNs - cancel.intendedNs) / 1e3;
        }
    }

    CancelProbe(final CascadeMarket market) {
        this.market = market;
    }

    void placeOrders(final CascadeMarket.Sender sender) {
        for (int i = 0; i < 2 * RESTING; i++) {
            sender.send(CascadeMarket.BYSTANDER, market.distantBid(instrument(i)));
        }
    }

    void poll(final TradingSession session, final long nowNs) {
        pacer = pacer == null ? Pacer.perSecond(RATE).start(nowNs) : pacer;
        while (pacer.isDue(nowNs) && cancel(session, instrument(sent))) {
            sent++;
        }
        if (!toReplace.isEmpty() && session.submit(market.distantBid(toReplace.peek())) > 0) {
            toReplace.remove();
        }
    }

    @Override
    public void onLogonAccepted(final LogonAcceptedDecoder event) {
        logonNs = System.nanoTime();
    }

    @Override
    public void onOrderAccepted(final OrderAcceptedDecoder event) {
        resting.get(event.instrument()).add(event.clientOrderId().low());
    }

    @Override
    public void onCommandDecided(final long commandNumber, final Reason reason, final long sequence) {
        final Cancel cancel = open.remove(commandNumber);
        if (cancel != null) {
            responses.add(new Response(cancel, reason, sequence, System.nanoTime()));
            toReplace.add(cancel.instrument);
        } else if (reason != Reason.NONE) {
            ordersRejected++;
        }
    }

    void report(final Findings findings, final CascadeAudit audit, final long killedNs) {
        findings.put("failoverMs", TimeUnit.NANOSECONDS.toMillis(logonNs - killedNs));
        findings.put("cancelsSent", sent);
        findings.expect("cancelsUnanswered", open.size(), 0);
        findings.put("cancelsBusy", count(each -> each.reason == Reason.BUSY));
        findings.expect("cancelsFailed", count(each -> each.reason != Reason.NONE), 0L);
        findings.put("ordersRejected", ordersRejected);
        for (final int instrument : List.of(CascadeMarket.PERPETUAL, CascadeMarket.SPOT)) {
            final String name = instrument == CascadeMarket.SPOT ? "spot" : "perpetual";
            final Predicate<Response> during = each ->
                each.cancel.instrument == instrument && each.reason == Reason.NONE && audit.isInCascade(each.sequence);
            findings.expectSome(name + "CancelsBeforeFailover",
                count(during.and(each -> each.sequence < audit.failoverSequence())));
            findings.expectSome(name + "CancelsAfterFailover",
                count(during.and(each -> each.sequence > audit.failoverSequence())));
            final double[] latencies = responses.stream().filter(during)
                .filter(each -> each.receivedNs - killedNs < 0 || each.cancel.intendedNs - logonNs > 0)
                .mapToDouble(Response::latencyMs).sorted().toArray();
            if (latencies.length > 0) {
                findings.put(name + "CancelP50Ms", latencies[latencies.length / 2]);
                findings.put(name + "CancelP99Ms", latencies[latencies.length * 99 / 100]);
                findings.bound(name + "CancelMaxMs", latencies[latencies.length - 1], LIMIT_MS);
            }
        }
        findings.put("cancelMaxWithFailoverMs", responses.stream().mapToDouble(Response::latencyMs).max().orElse(0));
    }

    private boolean cancel(final TradingSession session, final int instrument) {
        final Long order = resting.get(instrument).peek();
        final long number =
            order == null ? 0 : session.submit(new CancelOrder().instrument(instrument).clientOrderId(0, order));
        if (number > 0) {
            resting.get(instrument).remove();
            open.put(number, new Cancel(instrument, pacer.advance()));
        }
        return number > 0;
    }

    private long count(final Predicate<Response> filter) {
        return responses.stream().filter(filter).count();
    }

    private static int instrument(final long turn) {
        return turn % 2 == 0 ? CascadeMarket.PERPETUAL : CascadeMarket.SPOT;
    }
}
