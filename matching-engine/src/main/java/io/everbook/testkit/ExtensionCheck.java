package io.everbook.testkit;

import io.everbook.api.ChangePolicy;
import io.everbook.api.Command;
import io.everbook.api.EverbookException;
import io.everbook.api.extension.Role;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.protocol.PolicyKind;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Checks that an extension is deterministic, survives snapshots and does not fail. Call {@link #run()} from a test of
 * any framework, or from a main method.
 *
 * <p>A real engine in memory defines the market, activates the extension and applies the setup commands. It then runs a
 * seeded flow of your commands among orders, time steps, busts, kill switches, outages and auctions. A second engine
 * repeats the flow on another thread, and engines that are restored from snapshots continue it. All must have the same
 * events and the same state after every record. The check finds only faults that the flow reaches.
 *
 * <p>Not thread safe.
 */
public final class ExtensionCheck {
    private static final int SNAPSHOTS = 4;
    private static final int RESTARTS = 100;
    private static final long MAX_TIME_STEP_NS = TimeUnit.DAYS.toNanos(7);

    private final EngineConfig config;
    private final String name;
    private final List<Command<?>> setup = new ArrayList<>();
    private final List<ExtensionFlow.Source> sources = new ArrayList<>();
    private TestMarket market = TestMarket.DEFAULT;
    private long seed = 1;
    private int commands = 5_000;
    private long maxTimeStepNs = TimeUnit.SECONDS.toNanos(10);

    /** Creates commands for the flow. Only the first engine's run calls it, so it may keep state. */
    @FunctionalInterface
    public interface Generator {
        /**
         * Creates the next command, which may be an invalid one.
         *
         * @param random the seeded source of all its choices.
         * @param account a random account from 1 to 8; the default account of a TRADER, RISK or WITHDRAW sender.
         * @param timeNs the engine time at which the command will be decided.
         * @param sequence the sequence of the command's record.
         * @return any command, or null to send none this time.
         */
        Command<?> next(RandomGenerator random, int account, long timeNs, long sequence);
    }

    /**
     * Prepares a check under the newest logic version.
     *
     * @param config with the extension, and the policies that it will run beside.
     * @param name under which the extension is registered.
     * @throws EverbookException if the configuration has no such extension.
     */
    public ExtensionCheck(final EngineConfig config, final String name) {
        config.requirePolicy(PolicyKind.EXTENSION, name);
        this.config = config.standalone().beginningWith(MatchingEngine.LOGIC_VERSION);
        this.name = name;
    }

    /**
     * Sets the market; the default is {@link TestMarket#DEFAULT}.
     *
     * @param market with the ids and sizes that the extension expects.
     * @return this.
     */
    public ExtensionCheck market(final TestMarket market) {
        this.market = market;
        return this;
    }

    /**
     * Adds a command that the operator submits after the activation, such as one that makes the extension own the
     * market's instrument.
     *
     * @param command that must be accepted; do not change it before the run.
     * @return this.
     */
    public ExtensionCheck setup(final Command<?> command) {
        setup.add(command);
        return this;
    }

    /**
     * Adds a source of commands. The generators share 40 % of the flow equally.
     *
     * @param role of the session that sends the commands.
     * @param generator of which at least one command must be accepted.
     * @return this.
     */
    public ExtensionCheck generate(final Role role, final Generator generator) {
        sources.add(new ExtensionFlow.Source(role, generator));
        return this;
    }

    /**
     * Sets the seed of the flow; the default is 1.
     *
     * @param seed any value.
     * @return this.
     */
    public ExtensionCheck seed(final long seed) {
        this.seed = seed;
        return this;
    }

    /**
     * Sets the length of the flow; the default is 5,000.
     *
     * @param commands 100 to 1,000,000.
     * @return this.
     */
    public ExtensionCheck commands(final int commands) {
        this.commands = RandomFlow.validLength(commands);
        return this;
    }

    /**
     * Sets the longest time step; the default is 10 s. Records are 1 ms apart, and about every tenth adds a step. Most
     * steps are much shorter than the longest.
     *
     * @param maxTimeStepNs 1 ns to 7 days; long enough for the extension's timers to become due.
     * @return this.
     */
    public ExtensionCheck maxTimeStepNs(final long maxTimeStepNs) {
        if (maxTimeStepNs < 1 || maxTimeStepNs > MAX_TIME_STEP_NS) {
            throw new EverbookException("maxTimeStepNs=" + maxTimeStepNs + " must be in 1.." + MAX_TIME_STEP_NS);
        }
        this.maxTimeStepNs = maxTimeStepNs;
        return this;
    }

    /**
     * Runs the check.
     *
     * @return the number of executions in the flow.
     * @throws AssertionError naming the fault, the seed and the first record that shows the fault; also if nothing
     *     traded, or if no command of a generator was accepted.
     */
    public long run() {
        final RecordedRun recorded = new RecordedRun(config, seed, Subject.EXTENSION);
        final ExtensionFlow flow = new ExtensionFlow(recorded, market, seed, maxTimeStepNs, sources);
        flow.defineMarket();
        recorded.administer(new ChangePolicy().extension(name));
        setup.forEach(recorded::administer);
        for (int i = 0; i < SNAPSHOTS; i++) {
            recorded.snapshot();
            flow.play(commands / SNAPSHOTS);
        }
        flow.requireAcceptedCommands();
        recorded.requireTrades();
        recorded.repeatOnAnotherThread();
        recorded.repeatWithRestarts(RESTARTS);
        recorded.continueFromSnapshots();
        return recorded.executions();
    }
}
