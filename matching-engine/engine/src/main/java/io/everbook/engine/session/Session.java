package io.everbook.engine.session;

import io.everbook.engine.table.Hasher;
import io.everbook.engine.table.Words;
import io.everbook.protocol.DisconnectPolicy;
import io.everbook.protocol.Reason;

import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * The state of a trading session, which outlives its connections: roles, command and event numbers, and recently
 * decided commands.
 */
public final class Session {
    private final int slot;
    private final int id;
    private final int participant;
    private final int roles;
    private final DecidedWindow window;
    private final transient SessionIndex index;
    private int nextOfParticipant;
    private long connection;
    private long lastCommandNumber;
    private long lastEventNumber;
    private long lastEventSequence;
    private int selfTradePrevention;
    private int account;
    private Throttle throttle;
    private Throttle exchangesThrottle;
    private DisconnectPolicy disconnectPolicy = DisconnectPolicy.KEEP;
    private long graceNs;
    private long graceEndNs;
    private long deadMansSwitchNs;
    private long logonSequence;
    private ClientIdWindow clientIds;

    Session(
        final int slot,
        final int id,
        final int participant,
        final int roles,
        final int window,
        final SessionIndex index) {
        this.index = index;
        this.slot = slot;
        this.id = id;
        this.participant = participant;
        this.roles = roles;
        this.window = new DecidedWindow(window);
    }

    /**
     * Its place among the sessions, in the order in which they were defined.
     *
     * @return from 0.
     */
    public int slot() {
        return slot;
    }

    /**
     * Its id.
     *
     * @return above 0.
     */
    public int id() {
        return id;
    }

    /**
     * Whose session it is.
     *
     * @return the participant's id.
     */
    public int participant() {
        return participant;
    }

    /** Returns the slot of the participant's next session, or 0. */
    int nextOfParticipant() {
        return nextOfParticipant;
    }

    void nextOfParticipant(final int next) {
        nextOfParticipant = next;
    }

    /**
     * The bits of its roles.
     *
     * @return as the schema's set has them.
     */
    public int roles() {
        return roles;
    }

    /**
     * Returns whether it has at least one of the given roles.
     *
     * @param wanted bits, of which any suffices.
     */
    public boolean hasAnyOf(final int wanted) {
        return (roles & wanted) != 0;
    }

    /** Its last decided commands. */
    public DecidedWindow window() {
        return window;
    }

    /** {@return the client order ids that closed orders keep in use, or null if there is no window (ID-3)} */
    public ClientIdWindow clientIds() {
        return clientIds;
    }

    void keepClientIds(final int size) {
        if (size == 0) {
            clientIds = null;
        } else if (clientIds == null) {
            clientIds = new ClientIdWindow(size);
        } else if (size != clientIds.size()) {
            final ClientIdWindow before = clientIds;
            clientIds = new ClientIdWindow(size);
            clientIds.addAll(before);
        }
    }

    /**
     * The connection it is logged on from.
     *
     * @return 0 for none.
     */
    public long connection() {
        return connection;
    }

    /**
     * Binds it to a connection, and so fences every earlier one.
     *
     * @param connection 0 unbinds.
     */
    public void connection(final long connection) {
        index.onConnection(this, this.connection, connection);
        this.connection = connection;
    }

    /** Returns whether it is logged on from this connection. It never is from 0, the log. */
    public boolean isBoundTo(final long other) {
        return connection != 0 && connection == other;
    }

    /**
     * Returns the default self-trade prevention mode of the session's orders (SMP-1).
     *
     * @return the mode as a raw schema value; 0, none, until it is set.
     */
    public int selfTradePrevention() {
        return selfTradePrevention;
    }

    /**
     * Sets the default self-trade prevention mode.
     *
     * @param mode as a raw schema value.
     */
    public void selfTradePrevention(final int mode) {
        selfTradePrevention = mode;
    }

    /**
     * Returns the default account.
     *
     * @return the account's key; 0: none.
     */
    public int account() {
        return account;
    }

    /**
     * Sets the default account.
     *
     * @param key of the account; 0: none.
     */
    public void account(final int key) {
        index.onAccount(this, account, key);
        account = key;
    }

    /**
     * Returns the throttle, which is the narrower one if both the exchange and the participant have set one (THR-1).
     *
     * @return null if there is none.
     */
    public Throttle throttle() {
        return throttle;
    }

    /**
     * Returns the exchange's throttle, which the participant cannot widen.
     *
     * @return null: nothing; always so before logic version 2.
     */
    public Throttle exchangesThrottle() {
        return exchangesThrottle;
    }

    /** Returns whether anything bounds its new orders. */
    public boolean isThrottled() {
        return throttle != null;
    }

    /**
     * Counts a new order if the throttles have room. The exchange's throttle counts in addition to a narrower one, so
     * that changing the latter does not reset its window.
     *
     * @return whether there was, while it {@link #isThrottled()}.
     */
    public boolean admitsOrder(final long timeNs) {
        if (exchangesThrottle == null || exchangesThrottle == throttle) {
            return throttle.admits(timeNs);
        }
        return exchangesThrottle.hasRoom(timeNs) && throttle.admits(timeNs) && exchangesThrottle.admits(timeNs);
    }

    /**
     * Sets the participant's throttle. An unchanged setting keeps its count.
     *
     * @param limit how many within the window; 0: as many as the exchange allows.
     */
    public void throttle(final int limit, final long windowNs) {
        final boolean asExchange = exchangesThrottle != null && exchangesThrottle.is(limit, windowNs);
        throttle = limit == 0 || asExchange ? exchangesThrottle : next(throttle, limit, windowNs);
    }

    /**
     * Sets the exchange's throttle, and removes the participant's.
     *
     * @param limit how many within the window; 0: any number.
     */
    public void exchangesThrottle(final int limit, final long windowNs) {
        final Throttle before = exchangesThrottle == null ? throttle : exchangesThrottle;
        exchangesThrottle = limit == 0 ? null : next(before, limit, windowNs);
        throttle = exchangesThrottle;
    }

    private static Throttle next(final Throttle before, final int limit, final long windowNs) {
        return before != null && before.is(limit, windowNs) ? before : new Throttle(limit, windowNs);
    }

    /** Returns the disconnect policy (COD-1). */
    public DisconnectPolicy disconnectPolicy() {
        return disconnectPolicy;
    }

    /**
     * Returns the grace period after a disconnect.
     *
     * @return in nanoseconds.
     */
    public long graceNs() {
        return graceNs;
    }

    /**
     * Sets the policy for later disconnects.
     *
     * @param graceNs the grace period.
     */
    public void onDisconnect(final DisconnectPolicy policy, final long graceNs) {
        disconnectPolicy = policy;
        this.graceNs = graceNs;
    }

    /**
     * Returns the end of the running grace period.
     *
     * @return engine time, or 0 if none is running.
     */
    public long graceEndNs() {
        return graceEndNs;
    }

    /**
     * Sets the end of the grace period.
     *
     * @param timeNs engine time, or 0 for none.
     */
    public void graceEndNs(final long timeNs) {
        index.onGrace(this, graceEndNs, timeNs);
        graceEndNs = timeNs;
    }

    /**
     * Returns the due time of the dead man's switch (DMS-1).
     *
     * @return engine time, or 0 if it is not set.
     */
    public long deadMansSwitchNs() {
        return deadMansSwitchNs;
    }

    /**
     * Sets the due time of the dead man's switch.
     *
     * @param timeNs engine time, or 0 to clear it.
     */
    public void deadMansSwitchNs(final long timeNs) {
        deadMansSwitchNs = timeNs;
    }

    /** Notes a logon. */
    public void logonSequence(final long sequence) {
        logonSequence = sequence;
    }

    /**
     * Returns whether the session has logged on or had a command decided after a sequence.
     *
     * @param sequence to look back to.
     */
    public boolean isActiveSince(final long sequence) {
        return Math.max(logonSequence, lastCommandNumber == 0 ? 0 : window.sequence(lastCommandNumber)) > sequence;
    }

    /**
     * The number of its last decided command.
     *
     * @return 0 before the first.
     */
    public long lastCommandNumber() {
        return lastCommandNumber;
    }

    /**
     * The number of its last event.
     *
     * @return 0 before the first.
     */
    public long lastEventNumber() {
        return lastEventNumber;
    }

    /**
     * The sequence that caused its last event.
     *
     * @return 0 before the first.
     */
    public long lastEventSequence() {
        return lastEventSequence;
    }

    /**
     * The oldest command number its window holds.
     *
     * @return 1 more than the last while it holds none.
     */
    public long firstDecided() {
        return Math.max(1, lastCommandNumber - window.size() + 1);
    }

    /**
     * Advances the count of commands by one that was decided.
     *
     * @param digest   the digest of its content.
     * @param sequence it was decided at.
     * @param result   NONE if it was accepted.
     * @param orderId  that it created or named, else 0.
     */
    public void decided(final long digest, final long sequence, final Reason result, final long orderId) {
        lastCommandNumber++;
        window.put(lastCommandNumber, digest, sequence, result, orderId);
    }

    /**
     * Advances the count of events by one.
     *
     * @param sequence that causes it.
     */
    public long nextEvent(final long sequence) {
        lastEventSequence = sequence;
        return ++lastEventNumber;
    }

    /**
     * Sets the counts, for a session made from a snapshot.
     *
     * @param command       number of its last decided command.
     * @param event         number of its last event.
     * @param eventSequence sequence of its last event.
     */
    public void restore(final long command, final long event, final long eventSequence) {
        lastCommandNumber = command;
        lastEventNumber = event;
        lastEventSequence = eventSequence;
    }

    /** Writes the session's settings, for the hash and the snapshot. */
    public void writePolicies(final LongConsumer out) {
        out.accept(account);
        out.accept(disconnectPolicy.value());
        out.accept(graceNs);
        out.accept(graceEndNs);
        out.accept(deadMansSwitchNs);
        out.accept(logonSequence);
        writeThrottles(out);
    }

    /** The exchange's throttle comes first, and its sign distinguishes it from the participant's. */
    private void writeThrottles(final LongConsumer out) {
        if (exchangesThrottle != null) {
            out.accept(-exchangesThrottle.limit());
            exchangesThrottle.write(out);
        }
        final boolean narrowed = throttle != exchangesThrottle;
        out.accept(narrowed ? throttle.limit() : 0);
        if (narrowed) {
            throttle.write(out);
        }
    }

    /**
     * Reads what {@link #writePolicies(LongConsumer)} wrote.
     *
     * @param accounts how many there are.
     */
    public void readPolicies(final LongSupplier in, final int accounts) {
        account(Words.within("a session's account", in, 0, accounts));
        disconnectPolicy = DisconnectPolicy.get((short) Words.within(
            "a session's disconnect policy", in, 0, DisconnectPolicy.CANCEL_AFTER_GRACE.value()));
        graceNs = Words.atLeast("a session's grace", in, 0);
        graceEndNs(Words.atLeast("the end of a session's grace", in, 0));
        deadMansSwitchNs = Words.atLeast("a session's countdown", in, 0);
        logonSequence = Words.atLeast("a session's logon", in, 0);
        readThrottles(in);
    }

    private void readThrottles(final LongSupplier in) {
        int limit = Words.within("a session's throttle", in, -Throttle.MAX_LIMIT, Throttle.MAX_LIMIT);
        if (limit < 0) {
            exchangesThrottle = Throttle.read(-limit, in);
            limit = Words.within("a session's narrower throttle", in, 0, Throttle.MAX_LIMIT);
        }
        throttle = limit == 0 ? exchangesThrottle : Throttle.read(limit, in);
    }

    /** Adds the rest of it to a hash. */
    public void addTo(final Hasher hasher) {
        hasher.add(id).add(participant).add(roles).add(window.size()).add(connection);
        hasher.add(selfTradePrevention).add(lastCommandNumber).add(lastEventNumber).add(lastEventSequence);
        window.addTo(hasher, firstDecided(), lastCommandNumber);
    }

    /** Loads what the session's next command needs, and returns a meaningless sum of it. It changes nothing. */
    public long loadAhead() {
        return roles + connection + window.loadAhead(lastCommandNumber + 1);
    }

    /** {@return whether it has a {@linkplain #clientIds window of client order ids}} */
    public boolean keepsClientIds() {
        return clientIds != null;
    }
}
