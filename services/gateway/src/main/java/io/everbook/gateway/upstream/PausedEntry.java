package io.everbook.gateway.upstream;

import io.everbook.gateway.state.CommandResult;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.Execution;
import io.everbook.protocol.EndReason;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Collects the executions of a command's new orders while their matching continues over several records, so that one
 * response can give the result. Its memory is bounded: beyond the limit it keeps only each order's latest execution.
 */
final class PausedEntry implements HeldDecision {
    private static final int MAX_EXECUTIONS = 5_000;

    private final Map<Long, Execution> latest = new LinkedHashMap<>();
    private final List<Execution> executions = new ArrayList<>();
    private final RequestCallback callback;
    private final CommandResult result;
    private final long sequence;
    private final long timeNs;
    private boolean isOvertaken;

    PausedEntry(final RequestCallback callback, final Decision first) {
        this.callback = callback;
        result = first.result();
        sequence = first.sequence();
        timeNs = first.timeNs();
        for (final Execution each : first.executions()) {
            if (each.isEntry() || latest.containsKey(each.order().id())) {
                latest.put(each.order().id(), each);
                executions.add(each);
            } else if (each.order().ended() == EndReason.REPLACED) {
                executions.add(each);
            }
        }
    }

    @Override
    public void onDecision(final Decision later) {
        for (final Execution each : later.executions()) {
            // The instrument takes another command only when this one's work is done. That command may pause it again.
            isOvertaken |= each.isAnswer() && each.order().symbol().id() == result.instrument()
                && each.kind() != Execution.Kind.ENDED;
            if (!isOvertaken && latest.replace(each.order().id(), each) != null && executions.size() < MAX_EXECUTIONS) {
                executions.add(each);
            }
        }
    }

    @Override
    public boolean isFinished(final ExchangeView exchange) {
        return isOvertaken || !exchange.isPaused(result.instrument())
            || latest.values().stream().noneMatch(each -> each.order().isLive());
    }

    @Override
    public void respond() {
        executions.addAll(latest.values().stream().filter(each -> !executions.contains(each)).toList());
        callback.onDecided(
            new Decision(sequence, timeNs, executions, result, List.of(), Map.of(), List.of(), List.of()));
    }

    @Override
    public void abandon(final String reason) {
        callback.onFailed(reason, true);
    }
}
