package io.everbook.api;

import io.everbook.protocol.ChangePolicyEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.PolicyKind;
import org.agrona.MutableDirectBuffer;

/**
 * Switches to another registered policy from the next command on, for example to change margin rates or the fee table.
 * Earlier records are still replayed with the policy that decided them. A new risk policy takes over its predecessor's
 * state by reading what the predecessor writes, and the reserves of all open orders are recomputed.
 *
 * <p>The command is refused if the configuration does not register the name. In a replicated exchange, every site must
 * register it.
 *
 * <p>The response is PolicyChanged or CommandRejected. The command requires logic version 2 and the MARKET_OPS or
 * SYSTEM role.
 */
public final class ChangePolicy extends Command<ChangePolicy> {
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ChangePolicyEncoder encoder = new ChangePolicyEncoder();
    private PolicyKind policy = PolicyKind.RISK;
    private String name = "";

    /**
     * Creates the command with every field at its default.
     */
    public ChangePolicy() {
    }

    /**
     * Selects a new risk policy.
     *
     * @param newName the name under which the policy is registered.
     * @return this.
     */
    public ChangePolicy risk(final String newName) {
        return to(PolicyKind.RISK, newName);
    }

    /**
     * Selects a new fee policy.
     *
     * @param newName the name under which the policy is registered.
     * @return this.
     */
    public ChangePolicy fees(final String newName) {
        return to(PolicyKind.FEES, newName);
    }

    /**
     * Selects a new allocation policy.
     *
     * @param newName the name under which the policy is registered.
     * @return this.
     */
    public ChangePolicy allocation(final String newName) {
        return to(PolicyKind.ALLOCATION, newName);
    }

    /**
     * Activates an extension, replaces its version, or restarts it after a failure (rule EXT-1). This requires logic
     * version 7.
     *
     * @param newName the name under which the extension is registered.
     * @return this.
     */
    public ChangePolicy extension(final String newName) {
        return to(PolicyKind.EXTENSION, newName);
    }

    /** {@return the kind of policy that this command changes} */
    public PolicyKind policy() {
        return policy;
    }

    /** {@return the name of the new policy} */
    public String name() {
        return name;
    }

    private ChangePolicy to(final PolicyKind kind, final String newName) {
        policy = kind;
        name = newName;
        return this;
    }

    @Override
    public int templateId() {
        return ChangePolicyEncoder.TEMPLATE_ID;
    }

    @Override
    int blockLength() {
        return ChangePolicyEncoder.BLOCK_LENGTH;
    }

    @Override
    void encodeBody(final MutableDirectBuffer buffer, final int offset) {
        encoder.wrapAndApplyHeader(buffer, offset, messageHeader)
            .name(name)
            .policy(policy);
    }

    @Override
    ChangePolicy self() {
        return this;
    }
}
