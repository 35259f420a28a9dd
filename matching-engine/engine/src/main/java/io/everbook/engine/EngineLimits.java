package io.everbook.engine;

/**
 * The capacity limits in force: those of the {@link EngineConfig}, as increased by {@link io.everbook.api.RaiseLimits}
 * (CAP-1).
 *
 * @param maxOrders the limit of live orders.
 * @param maxParticipants the limit of participants, including the operator.
 * @param maxSessions the limit of sessions, including the operator's.
 * @param maxConnections the limit of open connections.
 * @param maxInstruments the limit of instruments, including removed ones.
 * @param maxAccounts the limit of accounts.
 */
public record EngineLimits(
    int maxOrders, int maxParticipants, int maxSessions, int maxConnections, int maxInstruments, int maxAccounts) {
}
