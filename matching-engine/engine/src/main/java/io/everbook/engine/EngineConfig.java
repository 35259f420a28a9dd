package io.everbook.engine;

import io.everbook.api.AllocationPolicy;
import io.everbook.api.Balances;
import io.everbook.api.EverbookException;
import io.everbook.api.FeePolicy;
import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.api.internal.Internal;
import io.everbook.engine.policy.PolicyRegister;
import io.everbook.engine.policy.RegisteredPolicies;
import io.everbook.engine.risk.PositionRisk;
import io.everbook.engine.risk.ProportionalFees;
import io.everbook.engine.risk.SpotRisk;
import io.everbook.engine.risk.SpotWithCheck;
import io.everbook.engine.state.Bounds;
import io.everbook.engine.state.Limits;
import io.everbook.protocol.PolicyKind;
import io.everbook.protocol.Reason;

import java.util.List;
import java.util.function.Function;

/**
 * The immutable initial limits and policies of an engine. All sites must use the same values, because a limit
 * determines which command is rejected with TOO_MANY. Keep the values unchanged after
 * {@link io.everbook.api.RaiseLimits}, because a replay from the first record needs them.
 */
public final class EngineConfig {
    /** The upper bound of {@link #maxOrders()}: an order id has 24 bits for the order's slot. */
    public static final int ORDERS_LIMIT = 1 << 24;

    private static final int DEFAULT_ACCOUNTS = 4096;
    /** The default initial logic version. */
    private static final int FIRST_LOGIC = 1;
    static final String LOGIC_KEY = "logicVersion";

    private final Bounds bounds;
    private final boolean namesLogicVersion;

    private EngineConfig(final Builder builder) {
        namesLogicVersion = builder.logicVersion != 0;
        bounds = new Bounds(
            within("partition", builder.partition, 32_767),
            within("maxOrders", builder.maxOrders, ORDERS_LIMIT),
            within("maxParticipants", builder.maxParticipants, Limits.MOST),
            within("maxSessions", builder.maxSessions, Limits.MOST),
            within("maxConnections", builder.maxConnections, Limits.MOST),
            within("maxInstruments", builder.maxInstruments, Limits.MOST),
            within("maxAccounts", builder.maxAccounts, Limits.MAX_ACCOUNTS),
            builder.logicVersion == 0 ? FIRST_LOGIC
                : within("logicVersion", builder.logicVersion, MatchingEngine.LOGIC_VERSION),
            builder.amongSites,
            builder.beganStandalone,
            new PolicyRegister(builder.risk, builder.fees, builder.allocation, builder.extensions));
    }

    /** {@return a builder with default settings} */
    public static Builder builder() {
        return new Builder();
    }

    /** {@return the configuration with default settings} */
    public static EngineConfig defaults() {
        return builder().conclude();
    }

    /**
     * Creates the built-in spot policy with a further pre-trade check. Register it under a name of its own, like any
     * custom risk policy. Reserves, settlement and fees are those of {@link Builder#spotRisk}.
     *
     * @param balances the engine's balances, which the check may read.
     * @param check is called as {@link RiskPolicy#judge} is, with each order that the spot policy has accepted, and
     *     before its funds are checked. It must be deterministic, and must keep no state.
     * @return the policy of that engine.
     */
    public static RiskPolicy spotWith(final Balances balances, final Function<RiskOrder, Reason> check) {
        return new SpotWithCheck(balances, check);
    }

    /** {@return the id of the partition that the engine serves, from 1 to 32,767} */
    public int partition() {
        return bounds.partition();
    }

    /** {@return how many orders may be live at once} */
    public int maxOrders() {
        return bounds.maxOrders();
    }

    /** {@return how many participants may be defined, the operator included} */
    public int maxParticipants() {
        return bounds.maxParticipants();
    }

    /** {@return how many sessions may be defined, the operator's included} */
    public int maxSessions() {
        return bounds.maxSessions();
    }

    /** {@return the limit of open connections; a logon on any further one is refused with WRONG_CREDENTIALS} */
    public int maxConnections() {
        return bounds.maxConnections();
    }

    /** {@return how many instruments may be defined} */
    public int maxInstruments() {
        return bounds.maxInstruments();
    }

    /** {@return how many accounts may be defined} */
    public int maxAccounts() {
        return bounds.maxAccounts();
    }

    /** {@return the logic version with which a new exchange starts; commands in its log can raise it later} */
    public int logicVersion() {
        return bounds.logicVersion();
    }

    /**
     * Returns a copy with another initial logic version.
     *
     * @param version the logic version.
     * @return the new configuration.
     */
    public EngineConfig beginningWith(final int version) {
        return copy().logicVersion(version).conclude();
    }

    /**
     * Returns a copy for an engine in a cluster. During a rolling restart, sites may have different later policies, so
     * such an engine decides a policy change from the sites' reports in the log and not from its own configuration.
     * A site selects this mode itself, also when it converts an embedded exchange. An embedded exchange needs it only
     * to store keys.
     *
     * @return the configuration.
     */
    public EngineConfig amongSites() {
        final Builder builder = copy();
        builder.amongSites = true;
        return builder.conclude();
    }

    /** {@return a copy for an engine that is not part of a cluster} */
    public EngineConfig standalone() {
        final Builder builder = copy();
        builder.amongSites = false;
        builder.beganStandalone = false;
        return builder.conclude();
    }

    /**
     * {@return a copy for sites that continue the journal of a standalone engine}
     *
     * @hidden
     */
    @Internal
    public EngineConfig amongSitesAfterStandalone() {
        final Builder builder = amongSites().copy();
        builder.beganStandalone = true;
        return builder.conclude();
    }

    /**
     * {@return whether the first records are decided by a standalone engine, whatever continues them}
     *
     * @hidden
     */
    @Internal
    public boolean beginsStandalone() {
        return !bounds.amongSites() || bounds.beganStandalone();
    }

    /** {@return whether this configuration is for an engine in a cluster, where commands define keys} */
    public boolean isAmongSites() {
        return bounds.amongSites();
    }

    /**
     * Supplies the code of policies that these settings only name.
     *
     * @param other the configuration in which a program has registered policies.
     * @return the same settings with that code.
     * @hidden
     */
    @Internal
    public EngineConfig withCodeOf(final EngineConfig other) {
        final Builder builder = copy();
        builder.risk = builder.risk.withCodeOf(other.bounds.policies().risk());
        builder.fees = builder.fees.withCodeOf(other.bounds.policies().fees());
        builder.allocation = builder.allocation.withCodeOf(other.bounds.policies().allocation());
        builder.extensions = builder.extensions.withAllOf(other.bounds.policies().extensions());
        return builder.conclude();
    }

    Bounds bounds() {
        requirePolicies();
        return bounds;
    }

    boolean namesLogicVersion() {
        return namesLogicVersion;
    }

    private Builder copy() {
        final Builder builder = new Builder().partition(partition()).maxOrders(maxOrders())
            .maxParticipants(maxParticipants()).maxSessions(maxSessions()).maxConnections(maxConnections())
            .maxInstruments(maxInstruments()).maxAccounts(maxAccounts())
            .logicVersion(namesLogicVersion ? logicVersion() : 0);
        builder.risk = bounds.policies().risk();
        builder.fees = bounds.policies().fees();
        builder.allocation = bounds.policies().allocation();
        builder.extensions = bounds.policies().extensions();
        builder.amongSites = bounds.amongSites();
        builder.beganStandalone = bounds.beganStandalone();
        return builder;
    }

    /**
     * Checks that a policy is registered, either as the initial policy of its kind or as a later one.
     *
     * @param kind the kind of policy.
     * @param name the policy's name.
     * @throws EverbookException if it is not registered; the message lists the registered policies.
     */
    public void requirePolicy(final PolicyKind kind, final String name) {
        bounds.require(kind, name);
    }

    /**
     * Requires the code of every policy that was set by name. Creating an engine does the same.
     *
     * @throws io.everbook.api.MissingPolicyException naming the policy and the remedy.
     */
    public void requirePolicies() {
        bounds.policies().requireInstalled();
    }

    /**
     * {@return the names of the policies that are registered for later use}
     *
     * @param kind the kind of policy.
     */
    public List<String> laterPolicies(final PolicyKind kind) {
        return List.copyOf(bounds.policies().of(kind).names());
    }

    /**
     * Identifies the policies that {@link io.everbook.api.ChangePolicy} can activate. Sites report these to the log.
     *
     * @return a hash of each policy's kind and name; empty if no policy is registered for later use.
     */
    public List<Integer> policyHashes() {
        return bounds.policies().hashes();
    }

    /**
     * {@return whether a custom risk, fee or allocation policy is registered}
     *
     * @hidden
     */
    @Internal
    public boolean hasCustomPolicies() {
        final PolicyRegister policies = bounds.policies();
        return policies.risk().areIntegrators() || policies.fees().areIntegrators()
            || policies.allocation().areIntegrators();
    }

    /**
     * Formats all settings in a fixed order, so that sites can compare them. Settings that were added with schema
     * version 2 are omitted while they have their defaults, so that text from older releases still matches.
     *
     * @return lines of {@code key=value}, each ended by a line feed.
     */
    public String canonical() {
        return "partition=" + partition() + '\n'
            + "maxOrders=" + maxOrders() + '\n'
            + "maxParticipants=" + maxParticipants() + '\n'
            + "maxSessions=" + maxSessions() + '\n'
            + "maxConnections=" + maxConnections() + '\n'
            + "maxInstruments=" + maxInstruments() + '\n'
            + (maxAccounts() == DEFAULT_ACCOUNTS ? "" : "maxAccounts=" + maxAccounts() + '\n')
            + (logicVersion() == FIRST_LOGIC ? "" : LOGIC_KEY + '=' + logicVersion() + '\n')
            + bounds.policies().canonical();
    }

    /**
     * Parses the output of {@link #canonical()}, and the keys of {@link Builder#namedPolicy}.
     *
     * @param canonical lines of {@code key=value}; a missing key has its default.
     * @return the configuration.
     * @throws EverbookException if a setting is unknown or out of range.
     */
    public static EngineConfig ofCanonical(final String canonical) {
        final Builder builder = builder();
        for (final String line : canonical.split("\n")) {
            if (!line.isBlank()) {
                SettingLines.set(builder, line, line.indexOf('='));
            }
        }
        return builder.conclude();
    }

    private static int within(final String name, final int value, final int limit) {
        if (value < 1 || value > limit) {
            throw new EverbookException("engine setting " + name + "=" + value + " must be in 1.." + limit);
        }
        return value;
    }

    /** Builds an {@link EngineConfig}. A builder is not thread-safe. */
    public static final class Builder {
        boolean amongSites;
        boolean beganStandalone;
        private int partition = 1;
        private int maxOrders = 1 << 20;
        private int maxParticipants = 4096;
        private int maxSessions = 4096;
        private int maxConnections = 8192;
        private int maxInstruments = 4096;
        private int maxAccounts = DEFAULT_ACCOUNTS;
        private int logicVersion;
        private RegisteredPolicies<Function<Balances, RiskPolicy>> risk = RegisteredPolicies.ofEngine(null);
        private RegisteredPolicies<FeePolicy> fees = RegisteredPolicies.ofEngine(new ProportionalFees());
        private RegisteredPolicies<AllocationPolicy> allocation = RegisteredPolicies.ofEngine(null);
        private RegisteredPolicies<ExtensionFactory> extensions = RegisteredPolicies.ofEngine(null);

        private Builder() {
        }

        /**
         * Sets the partition; the default is 1.
         *
         * @param partition 1 to 32,767.
         * @return this.
         */
        public Builder partition(final int partition) {
            this.partition = partition;
            return this;
        }

        /**
         * Sets how many orders may be live at once; the default is 1,048,576.
         *
         * @param maxOrders 1 to {@link EngineConfig#ORDERS_LIMIT}.
         * @return this.
         */
        public Builder maxOrders(final int maxOrders) {
            this.maxOrders = maxOrders;
            return this;
        }

        /**
         * Sets how many participants may be defined; the default is 4,096.
         *
         * @param maxParticipants 1 to 1,048,576.
         * @return this.
         */
        public Builder maxParticipants(final int maxParticipants) {
            this.maxParticipants = maxParticipants;
            return this;
        }

        /**
         * Sets how many sessions may be defined; the default is 4,096.
         *
         * @param maxSessions 1 to 1,048,576.
         * @return this.
         */
        public Builder maxSessions(final int maxSessions) {
            this.maxSessions = maxSessions;
            return this;
        }

        /**
         * Sets how many connections may be open at once; the default is 8,192.
         *
         * @param maxConnections 1 to 1,048,576.
         * @return this.
         */
        public Builder maxConnections(final int maxConnections) {
            this.maxConnections = maxConnections;
            return this;
        }

        /**
         * Sets how many instruments may be defined; the default is 4,096.
         *
         * @param maxInstruments 1 to 1,048,576.
         * @return this.
         */
        public Builder maxInstruments(final int maxInstruments) {
            this.maxInstruments = maxInstruments;
            return this;
        }

        /**
         * Sets how many accounts may be defined; the default is 4,096.
         *
         * @param maxAccounts 1 to 16,777,215.
         * @return this.
         */
        public Builder maxAccounts(final int maxAccounts) {
            this.maxAccounts = maxAccounts;
            return this;
        }

        /**
         * Sets the logic version with which a new exchange starts; the default is 1. An embedded exchange in a new
         * directory ignores this setting and starts with the newest version.
         *
         * @param logicVersion 1 to {@link MatchingEngine#LOGIC_VERSION}.
         * @return this.
         */
        public Builder logicVersion(final int logicVersion) {
            this.logicVersion = logicVersion;
            return this;
        }

        /**
         * Selects the built-in spot risk policy, under which accounts can trade only what they own (RSK-1). By default
         * there is no risk policy, and balances are not checked.
         *
         * @return this.
         */
        public Builder spotRisk() {
            return risk(RegisteredPolicies.SPOT, SpotRisk::new);
        }

        /**
         * Selects the built-in position risk policy. It does not check balances, and tracks the positions that
         * reduce-only orders need (RSK-5).
         *
         * @return this.
         */
        public Builder positionRisk() {
            return risk(RegisteredPolicies.POSITION, PositionRisk.FACTORY);
        }

        /**
         * Sets a custom risk policy.
         *
         * @param name the name that sites compare; use a new name whenever the behaviour changes.
         * @param policy creates the policy for one engine from that engine's balances.
         * @return this.
         */
        public Builder risk(final String name, final Function<Balances, RiskPolicy> policy) {
            risk = risk.beginningWith(name, policy);
            return this;
        }

        /**
         * Sets a custom fee policy. By default, fees are proportional to the notional (FEE-1).
         *
         * @param name the name that sites compare; use a new name whenever the behaviour changes.
         * @param policy the policy, which all engines of this configuration share.
         * @return this.
         */
        public Builder fees(final String name, final FeePolicy policy) {
            fees = fees.beginningWith(name, policy);
            return this;
        }

        /**
         * Sets a custom allocation policy for PRO_RATA instruments. By default, the allocation is proportional to the
         * displayed quantities (ALC-1).
         *
         * @param name the name that sites compare; use a new name whenever the behaviour changes.
         * @param policy the policy, which all engines of this configuration share.
         * @return this.
         */
        public Builder allocation(final String name, final AllocationPolicy policy) {
            allocation = allocation.beginningWith(name, policy);
            return this;
        }

        /**
         * Registers a risk policy that {@link io.everbook.api.ChangePolicy} can activate later. The new policy reads
         * the state that its predecessor writes. Keep a policy registered while records that it decided exist.
         *
         * @param name a name that is unique among the risk policies.
         * @param policy creates the policy for one engine from that engine's balances.
         * @return this.
         */
        public Builder laterRisk(final String name, final Function<Balances, RiskPolicy> policy) {
            risk = risk.andLater(name, policy);
            return this;
        }

        /**
         * Registers a fee policy for later use; see {@link #laterRisk}.
         *
         * @param name a name that is unique among the fee policies.
         * @param policy the policy, which all engines of this configuration share.
         * @return this.
         */
        public Builder laterFees(final String name, final FeePolicy policy) {
            fees = fees.andLater(name, policy);
            return this;
        }

        /**
         * Registers an allocation policy for later use; see {@link #laterRisk}.
         *
         * @param name a name that is unique among the allocation policies.
         * @param policy the policy, which all engines of this configuration share.
         * @return this.
         */
        public Builder laterAllocation(final String name, final AllocationPolicy policy) {
            allocation = allocation.andLater(name, policy);
            return this;
        }

        /**
         * Registers an extension, which has no effect until {@link io.everbook.api.ChangePolicy} activates it. Keep
         * it registered from then on.
         *
         * @param name a name that is unique among the extensions; use a new name whenever the behaviour changes.
         * @param factory creates the extension for one engine.
         * @return this.
         */
        public Builder extension(final String name, final ExtensionFactory factory) {
            extensions = extensions.andLater(name, factory);
            return this;
        }

        /**
         * Sets policies by the names of their {@link io.everbook.api.PolicyProvider}s, as a site's file does. A policy
         * that is not installed is reported by {@link EngineConfig#requirePolicies()}.
         *
         * @param key   risk, fees, allocation, laterRisk, laterFees, laterAllocation or extensions.
         * @param value a name; for later policies and extensions, names separated by commas.
         * @return this.
         * @throws EverbookException if the key is unknown or a name is malformed.
         */
        public Builder namedPolicy(final String key, final String value) {
            if (!PolicySettings.set(this, key, value)) {
                throw new EverbookException("the configuration has an unknown key, engine." + key);
            }
            return this;
        }

        /**
         * Validates the settings and creates the configuration.
         *
         * @return the immutable configuration.
         * @throws EverbookException if a setting is invalid; the message names it.
         */
        public EngineConfig conclude() {
            return new EngineConfig(this);
        }
    }
}
