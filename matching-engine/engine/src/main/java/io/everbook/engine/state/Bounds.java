package io.everbook.engine.state;

import io.everbook.api.PolicyProvider;
import io.everbook.api.PolicyProviders;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.engine.policy.PolicyRegister;
import io.everbook.protocol.PolicyKind;

/**
 * The validated initial limits, logic version and policies of a partition.
 *
 * @param partition the id in every command, event and order id, from 1 to 32,767.
 * @param maxOrders the limit of live orders.
 * @param maxParticipants the limit of participants, including the operator.
 * @param maxSessions the limit of sessions, including the operator's.
 * @param maxConnections the limit of open connections; further ones are not registered.
 * @param maxInstruments the limit of instruments, including removed ones.
 * @param logicVersion the logic version with which a new exchange starts.
 * @param amongSites whether there are other sites, whose later policies may differ.
 * @param beganStandalone whether the records before the first change of generation were decided without sites.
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
    boolean beganStandalone,
    PolicyRegister policies) {

    /**
     * Returns the extension that a command or a snapshot names, or throws. In a cluster the members' reports decide an
     * activation, so any other process can follow it with the installed provider of that name.
     */
    public ExtensionFactory extension(final String name) {
        if (amongSites && policies.extension(name) == null) {
            return PolicyProviders.find(PolicyKind.EXTENSION, name, PolicyProvider::extension);
        }
        policies.require(PolicyKind.EXTENSION, name);
        return policies.extension(name);
    }

    /** Throws unless the code of a policy or an extension is available. */
    public void require(final PolicyKind kind, final String name) {
        if (kind == PolicyKind.EXTENSION) {
            extension(name);
        } else {
            policies.require(kind, name);
        }
    }
}
