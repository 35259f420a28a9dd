package io.everbook.gateway.fix;

/**
 * Decides when a FIX session sends a Heartbeat or a TestRequest, and when it gives up on a silent client. Traffic is
 * dated by the polls around it, so a message costs no clock reading.
 */
final class HeartbeatTimer {
    private final long intervalNs;
    /** The interval plus 20% for transmission. */
    private final long timeoutNs;
    private boolean hasSent = true;
    private boolean hasReceived = true;
    private long sentNs;
    private long waitStartNs;
    private long polledNs;
    private boolean isTesting;

    enum Action { NONE, HEARTBEAT, TEST_REQUEST, DISCONNECT }

    HeartbeatTimer(final long intervalNs, final long nowNs) {
        polledNs = nowNs;
        this.intervalNs = intervalNs;
        timeoutNs = intervalNs + intervalNs / 5;
    }

    long intervalNs() {
        return intervalNs;
    }

    void onSent() {
        hasSent = true;
    }

    void onReceived() {
        hasReceived = true;
    }

    Action poll(final long nowNs) {
        final long previousNs = polledNs;
        polledNs = nowNs;
        sentNs = hasSent ? previousNs : sentNs;
        waitStartNs = hasReceived ? nowNs : waitStartNs;
        isTesting &= !hasReceived;
        hasSent = false;
        hasReceived = false;
        if (isTesting) {
            // The socket has been read since the previous poll, so a stall of the gateway is not blamed on the client.
            return previousNs - waitStartNs >= timeoutNs ? Action.DISCONNECT : Action.NONE;
        }
        if (nowNs - sentNs >= intervalNs) {
            sentNs = nowNs;
            return Action.HEARTBEAT;
        }
        if (nowNs - waitStartNs >= timeoutNs) {
            isTesting = true;
            waitStartNs = nowNs;
            sentNs = nowNs;
            return Action.TEST_REQUEST;
        }
        return Action.NONE;
    }
}
