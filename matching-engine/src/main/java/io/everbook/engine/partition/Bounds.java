package io.everbook.engine.partition;

import io.everbook.engine.policy.PolicyRegister;

/**
 * With which limits, and by which rules and policies a partition begins: a configuration that has been checked.
 *
 * @param partition       1 to 32,767, the same in every command, event and order id.
 * @param maxOrders       live at once; the size of the slab that holds them.
 * @param maxParticipants the operator included.
 * @param maxSessions     the operator's included.
 * @param maxConnections  open at once; one beyond stays unknown.
 * @param maxInstruments  removed ones included.
 * @param maxAccounts     that commands may define.
 * @param logicVersion    of the rules that a new exchange begins with.
 * @param amongSites      whether other sites can have registered other policies for later.
 * @param policies        to begin with, and for later.
 */
public record Bounds(
    int partition,
    int maxOrders,
    int maxParticipants,
    int maxSessions,
    int maxConnections,
    int maxInstruments,
    int maxAccounts,
    int logicVersion,
    boolean amongSites,
    PolicyRegister policies) {
}
