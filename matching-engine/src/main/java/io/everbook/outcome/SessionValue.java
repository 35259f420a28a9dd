package io.everbook.outcome;

import net.openhft.chronicle.values.Group;

/**
 * A session's stored state, keyed by session id.
 * <pre>
 *   key   session int64
 *   value firstNumber | logonNumber | connection | fenceSequence, int64 each | participant int32
 * </pre>
 * The first number is that of the oldest command whose outcome the journal holds; earlier outcomes are forgotten. The
 * logon number is the last command number that the latest logon reported, and the connection belongs to that logon. The
 * fence is the latest logon that came from a different connection than its predecessor. A command that was sent under a
 * logon before the fence, with a number above the logon number, will never be sequenced. The participant is 0 while it
 * is unknown.
 */
interface SessionValue {
    @Group(1)
    long firstNumber();

    void firstNumber(long firstNumber);

    @Group(2)
    long logonNumber();

    void logonNumber(long logonNumber);

    @Group(3)
    long connection();

    void connection(long connection);

    @Group(4)
    long fenceSequence();

    void fenceSequence(long fenceSequence);

    @Group(5)
    int participant();

    void participant(int participant);
}
