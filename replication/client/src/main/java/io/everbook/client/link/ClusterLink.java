package io.everbook.client.link;

import org.agrona.DirectBuffer;

/**
 * A client's transport to the current leader, with one connection at a time. No method blocks. It is used only by the
 * client's thread.
 */
public interface ClusterLink extends AutoCloseable {
    /** Closes any existing connection and starts a new attempt, which {@link #poll(Listener)} advances. */
    void connect();

    /** Receives messages and advances an attempt to connect. Only this method calls the listener. */
    int poll(Listener listener);

    /** Sends a message; the result is that of {@link io.aeron.Publication#offer(DirectBuffer, int, int)}. */
    long offer(DirectBuffer buffer, int offset, int length);

    /** Sends a keep-alive message to the leader. */
    void keepAlive();

    /** Returns whether the connection is believed to have a leader. */
    boolean hasLeader();

    /** Makes the next attempt refuse a superseded leader, which may respond sooner than the current one. */
    default void shun(final int leader) {
    }

    /** Closes the connection or cancels the attempt. Does nothing if there is neither. */
    void disconnect();

    @Override
    void close();

    /** Receives a link's messages and connection events. */
    interface Listener {
        /** A connection is open. */
        void onConnected(long connection, int leader, long term);

        /** An attempt to connect has failed. */
        void onConnectFailed(String reason);

        /** Another leader has been elected, and has not yet taken the connection over. */
        void onLeaderPending();

        /** Another leader has taken the connection over. */
        void onNewLeader(int leader, long term);

        /** One or more messages have arrived. */
        void onMessage(DirectBuffer buffer, int offset, int length);

        /** The connection has ended. */
        void onLost(String reason);
    }
}
