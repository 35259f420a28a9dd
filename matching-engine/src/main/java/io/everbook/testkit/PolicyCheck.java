package io.everbook.testkit;

import io.everbook.api.ChangePolicy;
import io.everbook.api.Command;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.protocol.Allocation;
import io.everbook.protocol.PolicyKind;

import java.util.ArrayList;
import java.util.List;

/**
 * Checks that the policies of a configuration are deterministic and survive snapshots. Call {@link #run()} from a test
 * of any framework, or from a main method.
 *
 * <p>A seeded flow of orders, amendments, cancellations and auctions runs through a real engine in memory, and puts
 * each later policy in force on the way. A second engine repeats the flow on another thread. Then engines that are
 * restored from snapshots continue it. All must produce the same events and the same state. The check finds only
 * faults that the flow reaches.
 *
 * <p>Not thread safe.
 */
public final class PolicyCheck {
    private static final int SNAPSHOTS = 8;

    private final EngineConfig config;
    private final List<Command<?>> setup = new ArrayList<>();
    private TestMarket market = TestMarket.DEFAULT;
    private long seed = 1;
    private int commands = 10_000;

    /**
     * Prepares a check under the newest logic version.
     *
     * @param config with the policies to check.
     */
    public PolicyCheck(final EngineConfig config) {
        this.config = config.standalone().beginningWith(MatchingEngine.LOGIC_VERSION);
    }

    /**
     * Sets the market; the default is {@link TestMarket#DEFAULT}.
     *
     * @param market with the ids and sizes that the policies expect.
     * @return this.
     */
    public PolicyCheck market(final TestMarket market) {
        this.market = market;
        return this;
    }

    /**
     * Adds a command that the operator submits after the market is defined, such as a deposit of collateral.
     *
     * @param command that must be accepted; do not change it before the run.
     * @return this.
     */
    public PolicyCheck setup(final Command<?> command) {
        setup.add(command);
        return this;
    }

    /**
     * Sets the seed of the flow; the default is 1.
     *
     * @param seed any value.
     * @return this.
     */
    public PolicyCheck seed(final long seed) {
        this.seed = seed;
        return this;
    }

    /**
     * Sets the length of the flow; the default is 10,000.
     *
     * @param commands 100 to 1,000,000.
     * @return this.
     */
    public PolicyCheck commands(final int commands) {
        this.commands = RandomFlow.validLength(commands);
        return this;
    }

    /**
     * Runs the check.
     *
     * @return the number of executions in the flow.
     * @throws AssertionError naming the fault, its sequence and the seed; also if nothing traded.
     */
    public long run() {
        final RecordedRun recorded = new RecordedRun(config, seed, Subject.POLICIES);
        final RandomFlow flow = new RandomFlow(recorded, market, seed);
        flow.defineMarket(Allocation.PRO_RATA);
        setup.forEach(recorded::administer);
        final List<ChangePolicy> changes = changes();
        final int commandsPerSnapshot = Math.max(1, commands / SNAPSHOTS / (changes.size() + 1));
        for (int stage = 0; stage <= changes.size(); stage++) {
            if (stage > 0) {
                recorded.administer(changes.get(stage - 1));
            }
            for (int i = 0; i < SNAPSHOTS; i++) {
                recorded.snapshot();
                flow.trade(commandsPerSnapshot);
            }
        }
        recorded.snapshot();
        recorded.requireTrades();
        recorded.repeatOnAnotherThread();
        recorded.continueFromSnapshots();
        return recorded.executions();
    }

    private List<ChangePolicy> changes() {
        final List<ChangePolicy> changes = new ArrayList<>();
        config.laterPolicies(PolicyKind.RISK).forEach(name -> changes.add(new ChangePolicy().risk(name)));
        config.laterPolicies(PolicyKind.FEES).forEach(name -> changes.add(new ChangePolicy().fees(name)));
        config.laterPolicies(PolicyKind.ALLOCATION).forEach(name -> changes.add(new ChangePolicy().allocation(name)));
        return changes;
    }
}
