package io.everbook.feed;

import io.everbook.protocol.DropCopyRefusedDecoder;
import io.everbook.protocol.ExecutionReportDecoder;
import io.everbook.protocol.ReportedOrderDecoder;

/**
 * Receives each execution report of a drop copy subscription exactly once, in execution id order. It is called on the
 * receiver's thread.
 */
@FunctionalInterface
public interface DropCopyListener {
    /**
     * Called for each execution report.
     *
     * @param report the report, which is valid only during the call.
     */
    void onExecutionReport(ExecutionReportDecoder report);

    /**
     * Called for each execution report, with the order's side, open quantity and executed quantity after the event. The
     * receiver calls this method, which by default delegates to the overload without the order.
     *
     * @param report the report, which is valid only during the call.
     * @param order the order's state, valid only during the call; null if an older publisher does not send it.
     */
    default void onExecutionReport(final ExecutionReportDecoder report, final ReportedOrderDecoder order) {
        onExecutionReport(report);
    }

    /**
     * Called when the receiver changes its state.
     *
     * @param before the previous state.
     * @param now the new state.
     * @param why a description of the cause, for logging.
     */
    default void onReceiverState(final ReceiverState before, final ReceiverState now, final String why) {
    }

    /**
     * Called when the publisher refuses or ends the subscription. The receiver sends no more requests.
     *
     * @param refusal the reason, which is valid only during the call.
     */
    default void onRefused(final DropCopyRefusedDecoder refusal) {
    }

    /**
     * Called when the publisher refuses or ends the subscription. The receiver calls this method, which by default
     * delegates to the overload without the execution id.
     *
     * @param refusal the reason, which is valid only during the call.
     * @param firstExecutionId for the reason FORGOTTEN, the oldest execution id at which a new subscription can start;
     *     0 for other reasons, or if an older publisher does not send it.
     */
    default void onRefused(final DropCopyRefusedDecoder refusal, final long firstExecutionId) {
        onRefused(refusal);
    }
}
