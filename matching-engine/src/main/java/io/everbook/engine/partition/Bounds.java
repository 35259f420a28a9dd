package io.everbook.engine.partition;

import io.everbook.engine.policy.PolicyRegister;

/**
 * The validated initial limits, logic version and policies of a partition.
 *
 * @param partition the id in every command, event and order id, from 1 to 32,767.
 * @param maxOrders the limit of live orders.
 * @param maxParticipants the limit of participants, including the operator.
 * @param maxSessions the limit of sessions, including the operator's.
 * @param maxConnections the limit of open connections; further ones are not registered.
 * @param maxInstruments the limit of instruments, including removed ones.
 * @param maxAccounts the limit of accounts.
 * @param logicVersion the logic version with which a new exchange starts.
 * @param amongSites whether there are other sites, whose later policies may differ.
 * @param policies the initial and later policies.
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
