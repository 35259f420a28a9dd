package io.everbook.gateway.state;

import java.util.List;

/**
 * What one record means to customers.
 *
 * @param executions of all sessions, in their order.
 * @param answer     null unless the record decides a session's command.
 */
public record Decision(long sequence, long timeNs, List<Execution> executions, CommandResult answer) {
}
