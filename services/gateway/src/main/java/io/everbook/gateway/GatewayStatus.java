package io.everbook.gateway;

/**
 * An immutable snapshot of a gateway's status. The gateway refreshes it every 100 ms.
 *
 * @param notReady the reason why the gateway is not serving customers, or an empty string if it is ready.
 * @param sequence the sequence of the last record that the gateway has read.
 * @param connections the number of open FIX and JSON connections.
 * @param connectionsRefused the number of connections refused because of a connection limit.
 * @param commandsWaiting the number of submitted commands that have not been decided yet.
 * @param commandsDecided the number of submitted commands that have been decided.
 */
public record GatewayStatus(
    String notReady, long sequence, int connections, long connectionsRefused, int commandsWaiting,
    long commandsDecided) {

    /** {@return whether the gateway is serving customers} */
    public boolean isReady() {
        return notReady.isEmpty();
    }
}
