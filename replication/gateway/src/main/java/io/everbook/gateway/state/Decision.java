package io.everbook.gateway.state;

import java.util.List;

/**
 * The effects of one record that are reported to customers.
 *
 * @param executions the executions of all sessions, in event order.
 * @param result null unless the record decides a session's command.
 */
public record Decision(long sequence, long timeNs, List<Execution> executions, CommandResult result) {
}
