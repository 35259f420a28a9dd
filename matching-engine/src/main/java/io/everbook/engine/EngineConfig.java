package io.everbook.engine;

import io.everbook.api.AllocationPolicy;
import io.everbook.api.Balances;
import io.everbook.api.EverbookException;
import io.everbook.api.FeePolicy;
import io.everbook.api.RiskPolicy;
import io.everbook.api.internal.Internal;
import io.everbook.engine.partition.Bounds;
import io.everbook.engine.partition.Limits;
import io.everbook.engine.policy.PolicyRegister;
import io.everbook.engine.policy.RegisteredPolicies;
import io.everbook.engine.risk.PositionRisk;
import io.everbook.engine.risk.ProportionalFees;
import io.everbook.engine.risk.SpotRisk;
import io.everbook.protocol.PolicyKind;

import java.util.List;
import java.util.function.Function;

/**
 * The bounds that an engine begins with: immutable once concluded, and part of what sites must agree on, since a bound
 * decides which command is rejected TOO_MANY. They stay as they are when {@link io.everbook.api.RaiseLimits} has raised
 * those in force, since a replay from the first record needs them.
 */
public final class EngineConfig {
    /** Slots have 24 bits of an order id. */
    public static final int ORDERS_LIMIT = 1 << 24;

    private static final int DEFAULT_ACCOUNTS = 4096;
    /** The version of the rules that an engine begins with, unless told otherwise. */
    private static final int FIRST_LOGIC = 1;
    static final String LOGIC_KEY = "logicVersion";

    private final Bounds bounds;

    private EngineConfig(final Builder builder) {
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
            new PolicyRegister(builder.risk, builder.fees, builder.allocation));
    }

    /**
     * Begins a configuration with every setting at its default.
     *
     * @return the builder.
     */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * The configuration with every setting at its default.
     *
     * @return the configuration.
     */
    public static EngineConfig defaults() {
        return builder().conclude();
    }

    /** {@return the partition whose commands the engine takes, 1 to 32,767} */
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

    /** {@return how many connections may be open at once; a logon on one beyond is refused WRONG_CREDENTIALS} */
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

    /**
     * The version of the rules that a new exchange begins with; where it goes from there is a matter of its log.
     *
     * @return from 1.
     */
    public int logicVersion() {
        return bounds.logicVersion();
    }

    /**
     * The same configuration for an exchange that begins, or began, with other rules.
     *
     * @param version of the rules.
     * @return the configuration.
     */
    public EngineConfig beginningWith(final int version) {
        return copy().logicVersion(version).conclude();
    }

    /**
     * The same configuration for the engine of one of several sites, which can differ in the policies for later while
     * they start anew one after another: so none of them goes by its own.
     *
     * @return the configuration.
     */
    public EngineConfig amongSites() {
        final Builder builder = copy();
        builder.amongSites = true;
        return builder.conclude();
    }

    /** {@return the same configuration without the rules of sites} */
    public EngineConfig standalone() {
        final Builder builder = copy();
        builder.amongSites = false;
        return builder.conclude();
    }

    /** {@return whether it has the rules of sites, in which keys are set by commands} */
    public boolean isAmongSites() {
        return bounds.amongSites();
    }

    /**
     * Supplies the code of policies that these settings only name.
     *
     * @param other the configuration in which a program has registered policies.
     * @return the same settings with that code.
     */
    @Internal
    public EngineConfig withCodeOf(final EngineConfig other) {
        final Builder builder = copy();
        builder.risk = builder.risk.withCodeOf(other.bounds.policies().risk());
        builder.fees = builder.fees.withCodeOf(other.bounds.policies().fees());
        builder.allocation = builder.allocation.withCodeOf(other.bounds.policies().allocation());
        return builder.conclude();
    }

    Bounds bounds() {
        requirePolicies();
        return bounds;
    }

    private Builder copy() {
        final Builder builder = new Builder().partition(partition()).maxOrders(maxOrders())
            .maxParticipants(maxParticipants()).maxSessions(maxSessions()).maxConnections(maxConnections())
            .maxInstruments(maxInstruments()).maxAccounts(maxAccounts()).logicVersion(logicVersion());
        builder.risk = bounds.policies().risk();
        builder.fees = bounds.policies().fees();
        builder.allocation = bounds.policies().allocation();
        builder.amongSites = bounds.amongSites();
        return builder;
    }

    /**
     * Requires that a policy is registered, the first of its kind or a later one.
     *
     * @param kind of it.
     * @param name of it.
     * @throws EverbookException naming those that are.
     */
    public void requirePolicy(final PolicyKind kind, final String name) {
        bounds.policies().require(kind, name);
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
     * {@return the names of the policies that are registered for later}
     *
     * @param kind of the policies.
     */
    public List<String> laterPolicies(final PolicyKind kind) {
        return List.copyOf(bounds.policies().of(kind).names());
    }

    /**
     * The policies that {@link io.everbook.api.ChangePolicy} can put in force, for sites to tell each other.
     *
     * @return a hash of each one's kind and name; empty if none is registered for later.
     */
    public List<Integer> policyHashes() {
        return bounds.policies().hashes();
    }

    /**
     * Every setting in a fixed order and form, for sites to compare. Those that came with schema version 2 are there
     * only where they aren't at their default, so that what was written before them still compares.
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
     * Reads the settings that {@link #canonical()} wrote, and those of {@link Builder#namedPolicy}.
     *
     * @param canonical lines of {@code key=value}; a key that is not there has its default.
     * @return the configuration.
     * @throws EverbookException naming a setting that is unknown, or out of its range.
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

    /**
     * Collects the settings. Not thread safe.
     */
    public static final class Builder {
        boolean amongSites;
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
         * Sets the version of the rules that a new exchange begins with; the default is 1. An embedded exchange in a
         * new directory begins with the newest, whatever is set here.
         *
         * @param logicVersion 1 to {@link MatchingEngine#LOGIC_VERSION}.
         * @return this.
         */
        public Builder logicVersion(final int logicVersion) {
            this.logicVersion = logicVersion;
            return this;
        }

        /**
         * Lets accounts trade what they own and no more (RSK-1); without a risk policy, which is the default, every
         * order is taken.
         *
         * @return this.
         */
        public Builder spotRisk() {
            return risk(RegisteredPolicies.SPOT, SpotRisk::new);
        }

        /**
         * Lets accounts trade without owning, and keeps their positions, which reduce-only orders go by (RSK-5).
         *
         * @return this.
         */
        public Builder positionRisk() {
            return risk(RegisteredPolicies.POSITION, PositionRisk.FACTORY);
        }

        /**
         * Has orders judged by an integrator's own risk policy.
         *
         * @param name   that sites compare: the same for the same rules alone.
         * @param policy makes the policy of an engine, given the balances it goes by.
         * @return this.
         */
        public Builder risk(final String name, final Function<Balances, RiskPolicy> policy) {
            risk = risk.beginningWith(name, policy);
            return this;
        }

        /**
         * Has fees computed by an integrator's own policy; the default is in proportion to the notional (FEE-1).
         *
         * @param name   that sites compare: the same for the same rules alone.
         * @param policy that all engines of the configuration use.
         * @return this.
         */
        public Builder fees(final String name, final FeePolicy policy) {
            fees = fees.beginningWith(name, policy);
            return this;
        }

        /**
         * Has instruments whose allocation is PRO_RATA share by an integrator's own policy; the default is in
         * proportion to what orders show (ALC-1).
         *
         * @param name   that sites compare: the same for the same rules alone.
         * @param policy that all engines of the configuration use.
         * @return this.
         */
        public Builder allocation(final String name, final AllocationPolicy policy) {
            allocation = allocation.beginningWith(name, policy);
            return this;
        }

        /**
         * Registers a risk policy that {@link io.everbook.api.ChangePolicy} can put in the place of the one before. It
         * reads what that wrote. Policies stay registered as long as there are records that they decided.
         *
         * @param name   no other risk policy has.
         * @param policy makes the policy of an engine, given the balances it goes by.
         * @return this.
         */
        public Builder laterRisk(final String name, final Function<Balances, RiskPolicy> policy) {
            risk = risk.andLater(name, policy);
            return this;
        }

        /**
         * Registers a fee policy for later, as {@link #laterRisk} does a risk policy.
         *
         * @param name   no other fee policy has.
         * @param policy that all engines of the configuration use.
         * @return this.
         */
        public Builder laterFees(final String name, final FeePolicy policy) {
            fees = fees.andLater(name, policy);
            return this;
        }

        /**
         * Registers an allocation policy for later, as {@link #laterRisk} does a risk policy.
         *
         * @param name   no other allocation policy has.
         * @param policy that all engines of the configuration use.
         * @return this.
         */
        public Builder laterAllocation(final String name, final AllocationPolicy policy) {
            allocation = allocation.andLater(name, policy);
            return this;
        }

        /**
         * Sets policies by the names of their {@link io.everbook.api.PolicyProvider}s, as a site's file does. A policy
         * that is not installed is reported by {@link EngineConfig#requirePolicies()}.
         *
         * @param key   risk, fees, allocation, laterRisk, laterFees or laterAllocation.
         * @param value a name; for later policies, names separated by commas.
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
         * Checks every setting and makes the configuration.
         *
         * @return the configuration.
         * @throws EverbookException naming a setting out of its range.
         */
        public EngineConfig conclude() {
            return new EngineConfig(this);
        }
    }
}
