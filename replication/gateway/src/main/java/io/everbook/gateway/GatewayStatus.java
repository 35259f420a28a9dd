package io.everbook.gateway;

/**
 * How a gateway is, a tenth of a second ago at most.
 *
 * @param notReady           why it serves nobody; empty while it does.
 * @param sequence           of the last record that it has read.
 * @param connections        that are open, at both doors.
 * @param connectionsRefused since there were too many.
 * @param commandsWaiting    that it has taken and that aren't decided yet.
 * @param commandsDecided    of those that it has taken.
 */
public record GatewayStatus(
    String notReady, long sequence, int connections, long connectionsRefused, int commandsWaiting,
    long commandsDecided) {

    /** {@return whether it serves customers} */
    public boolean isReady() {
        return notReady.isEmpty();
    }
}
