package io.everbook.outcome;

import net.openhft.chronicle.values.Group;

/**
 * A command's stored outcome. The key is the session and the low bits of the command number, so new outcomes overwrite
 * old ones as in a ring. {@link #number} identifies the command.
 * <pre>
 *   key   session int32 above, number modulo those kept below
 *   value number | sequence | timeNs | orderId | digest, int64 each | template uint16 | status | reason, uint8 each
 * </pre>
 */
interface OutcomeValue {
    @Group(1)
    long number();

    void number(long number);

    @Group(2)
    long sequence();

    void sequence(long sequence);

    @Group(3)
    long timeNs();

    void timeNs(long timeNs);

    @Group(4)
    long orderId();

    void orderId(long orderId);

    @Group(5)
    long digest();

    void digest(long digest);

    @Group(6)
    short template();

    void template(short template);

    @Group(7)
    byte status();

    void status(byte status);

    @Group(8)
    byte reason();

    void reason(byte reason);
}
