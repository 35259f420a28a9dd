package io.everbook.client;

import io.everbook.protocol.LogonAcceptedDecoder;

/**
 * The response to a logon, which describes the session's state at the logon's position in the log. The client reuses
 * this object, so it is valid only during the call that receives it.
 */
public final class LogonAnswer {
    private long sequence;
    private long connection;
    private long epoch;
    private long lastCommandNumber;
    private long lastEventNumber;
    private long lastEventSequence;
    private int window;

    LogonAnswer() {
    }

    /** {@return the sequence of the logon} */
    public long sequence() {
        return sequence;
    }

    /** {@return the id of the connection to which the logon bound the session} */
    public long connection() {
        return connection;
    }

    /** {@return the epoch, with the generation in the upper 16 bits and the leadership term in the rest} */
    public long epoch() {
        return epoch;
    }

    /** {@return the number of the session's last decided command, or 0 if there is none} */
    public long lastCommandNumber() {
        return lastCommandNumber;
    }

    /** {@return the number of the session's last event, or 0 if there is none} */
    public long lastEventNumber() {
        return lastEventNumber;
    }

    /** {@return the sequence of the record that contains the session's last event, or 0 if there is none} */
    public long lastEventSequence() {
        return lastEventSequence;
    }

    /** {@return the maximum number of commands in flight that the exchange allows for the session} */
    public int window() {
        return window;
    }

    LogonAnswer set(final LogonAcceptedDecoder event) {
        sequence = event.header().sequence();
        connection = event.connection();
        epoch = event.epoch();
        lastCommandNumber = event.lastCommandNumber();
        lastEventNumber = event.lastEventNumber();
        lastEventSequence = event.lastEventSequence();
        window = event.window();
        return this;
    }

    @Override
    public String toString() {
        return "LogonAnswer{sequence=" + sequence + ", connection=" + connection + ", epoch=" + epoch +
            ", lastCommandNumber=" + lastCommandNumber + ", lastEventNumber=" + lastEventNumber +
            ", lastEventSequence=" + lastEventSequence + ", window=" + window + '}';
    }
}
