package io.everbook.gateway.state;

import io.everbook.perpetuals.PerpetualEvent.PositionChanged;
import io.everbook.perpetuals.PerpetualEvents;
import io.everbook.perpetuals.PositionCause;
import io.everbook.protocol.ExtensionEventDecoder;
import io.everbook.protocol.Side;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The extension events of one record, with look-up by account and by fill. */
final class ExtensionReports {
    private final List<ExtensionReport> all = new ArrayList<>();
    private final Map<Integer, ExtensionReport> byAccount = new HashMap<>();
    private final Map<FillKey, ExtensionReport> byFill = new HashMap<>();

    private record FillKey(int instrument, long tradeId, boolean isBuy, boolean isBust) {
    }

    void add(final long id, final ExtensionEventDecoder event) {
        if (event.duplicate() == 0) {
            add(new ExtensionReport(
                id, event.account(), event.participant(), new ArrayList<>(1), PerpetualEvents.decode(event)));
        }
        all.get(all.size() - 1).sessions().add(event.header().session());
    }

    private void add(final ExtensionReport report) {
        all.add(report);
        byAccount.putIfAbsent(report.account(), report);
        if (report.event() instanceof PositionChanged change) {
            // A bust is booked as the opposite fill.
            final boolean isBust = change.cause() == PositionCause.BUST;
            byFill.putIfAbsent(
                new FillKey(change.instrument(), change.tradeId(), change.quantity() > 0 != isBust, isBust), report);
        }
    }

    List<ExtensionReport> all() {
        return all.isEmpty() ? List.of() : all;
    }

    /** Returns the sessions that have received an account's events. */
    List<Integer> sessionsOf(final int account) {
        return byAccount.containsKey(account) ? byAccount.get(account).sessions() : List.of();
    }

    /** Returns the position change that a fill, bust or correction has caused, or null. */
    ExtensionReport changeOf(final Execution execution) {
        final Order order = execution.order();
        return byFill.isEmpty() ? null : byFill.get(new FillKey(order.symbol().id(), execution.fill().tradeId(),
            order.terms().side() == Side.BUY, execution.kind() != Execution.Kind.TRADED));
    }

    Execution withProfit(final Execution trade) {
        final ExtensionReport report = changeOf(trade);
        return report == null ? trade : new Execution(trade.id(), trade.kind(), trade.order(), trade.before(),
            trade.fill().withProfit(((PositionChanged) report.event()).realised()), trade.isAnswer());
    }
}
