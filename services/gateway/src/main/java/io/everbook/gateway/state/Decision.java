package io.everbook.gateway.state;

import java.util.List;
import java.util.Map;

/**
 * The effects of one record that are reported to customers.
 *
 * @param executions the executions of all sessions, in event order.
 * @param result null unless the record decides a session's command.
 * @param events the events of extensions, in order.
 * @param forwarded the executions of requested orders that the account's holder receives too, by ascending id.
 * @param failedCancels the pending cancels whose orders have closed for another reason, in event order.
 * @param trips the market-maker protections that were triggered, in event order.
 */
public record Decision(
    long sequence, long timeNs, List<Execution> executions, CommandResult result, List<ExtensionReport> events,
    Map<Long, Forwarded> forwarded, List<FailedCancel> failedCancels, List<Trip> trips) {

    /** A triggered market-maker protection: its event's execution id, and the quantity executed within its window. */
    public record Trip(long id, int session, Symbol symbol, long executed) {
    }

    /** The execution id of a CancelFailed, and the closed order. */
    public record FailedCancel(long id, Order order) {
    }

    /** The holder of a requested order's account, and one execution as each session of that account sees it. */
    public record Forwarded(int participant, List<Execution> copies) {
    }

    /** {@return the executions of requested orders again, for each session of their accounts} */
    public List<Execution> copies() {
        return forwarded.isEmpty() ? List.of()
            : forwarded.values().stream().flatMap(each -> each.copies().stream()).toList();
    }
}
