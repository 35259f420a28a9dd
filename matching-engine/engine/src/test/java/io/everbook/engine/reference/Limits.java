package io.everbook.engine.reference;

import java.util.Set;

/**
 * The bounds of an engine as the reference knows them, and the rules that it has.
 *
 * @param partition       of the engine.
 * @param maxOrders       open at a time.
 * @param maxParticipants in all.
 * @param maxSessions     in all.
 * @param maxConnections  at a time.
 * @param maxInstruments  in all.
 * @param families        of rules that it has.
 * @param spot            whether accounts may trade what they own and no more.
 * @param positions       whether accounts trade without owning.
 */
public record Limits(int partition, int maxOrders, int maxParticipants, int maxSessions, int maxConnections,
              int maxInstruments, Set<Family> families, boolean spot, boolean positions) {
    /** What the hand-written cases get by with. */
    public static final Limits ORDINARY = new Limits(1, 1 << 16, 64, 64, 64, 16);

    Limits(
        final int partition, final int maxOrders, final int maxParticipants, final int maxSessions,
        final int maxConnections, final int maxInstruments) {
        this(partition, maxOrders, maxParticipants, maxSessions, maxConnections, maxInstruments, Family.ALL,
            false, false);
    }

    Limits with(final Set<Family> known) {
        return new Limits(
            partition, maxOrders, maxParticipants, maxSessions, maxConnections, maxInstruments, known, spot, positions);
    }

    /**
     * The same, for other numbers of orders.
     *
     * @param orders open at a time.
     * @return the limits.
     */
    public Limits withOrders(final int orders) {
        return new Limits(
            partition, orders, maxParticipants, maxSessions, maxConnections, maxInstruments, families, spot, positions);
    }

    /**
     * The same, with accounts that may trade what they own and no more.
     *
     * @return the limits.
     */
    public Limits withBalances() {
        return new Limits(partition, maxOrders, maxParticipants, maxSessions, maxConnections, maxInstruments, families,
            true, false);
    }

    /**
     * The same, with accounts that trade without owning.
     *
     * @return the limits.
     */
    public Limits withPositions() {
        return new Limits(
            partition, maxOrders, maxParticipants, maxSessions, maxConnections, maxInstruments, families, false, true);
    }

    boolean hasRisk() {
        return spot || positions;
    }

    boolean has(final Family family) {
        return families.contains(family);
    }
}
