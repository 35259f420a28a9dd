package io.everbook.engine;

/**
 * How much an engine may hold now: what its {@link EngineConfig} began with, or what
 * {@link io.everbook.api.RaiseLimits} has made of that (rule CAP-1).
 *
 * @param maxOrders       live at once.
 * @param maxParticipants the operator included.
 * @param maxSessions     the operator's included.
 * @param maxConnections  open at once.
 * @param maxInstruments  removed ones included.
 * @param maxAccounts     that commands may define.
 */
public record EngineLimits(
    int maxOrders, int maxParticipants, int maxSessions, int maxConnections, int maxInstruments, int maxAccounts) {
}
