package io.everbook.engine;

import io.everbook.engine.book.OrderId;
import io.everbook.engine.gate.CommandGate;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.table.Budget;

/**
 * Engines that know other logic versions than the build's.
 */
public final class VersionedEngine {
    private VersionedEngine() {
    }

    /**
     * Creates one in its genesis state.
     *
     * @param config          the bounds.
     * @param maxLogicVersion the newest it knows.
     * @return the engine.
     */
    public static MatchingEngine create(final EngineConfig config, final int maxLogicVersion) {
        return new MatchingEngine(blank(config, maxLogicVersion).withGenesis(), CommandGate::new);
    }

    /**
     * Makes one from a snapshot.
     *
     * @param config          the bounds.
     * @param maxLogicVersion the newest it knows.
     * @param source          of the snapshot.
     * @return the engine.
     */
    public static MatchingEngine restore(
        final EngineConfig config, final int maxLogicVersion, final SnapshotSource source) {
        return MatchingEngine.restore(blank(config, maxLogicVersion), CommandGate::new, source);
    }

    /**
     * Creates an engine whose records have a budget of that many events, from a snapshot or, if null, from genesis.
     *
     * @param config the configuration.
     * @param events the budget.
     * @param source the snapshot, or null.
     * @return the engine.
     */
    public static MatchingEngine withBudget(final EngineConfig config, final int events, final SnapshotSource source) {
        final EngineState blank = new EngineState(config.bounds(), OrderId.MAX_GENERATION, Integer.MAX_VALUE, events);
        return source == null ? new MatchingEngine(blank.withGenesis(), CommandGate::new)
            : MatchingEngine.restore(blank, CommandGate::new, source);
    }

    /**
     * {@return what the last record has left of its budget, or 0 if records have no limit}
     *
     * @param engine the engine.
     */
    public static long budgetLeft(final MatchingEngine engine) {
        final Budget budget = engine.money().state().budget();
        return budget.isLimited() ? budget.left() : 0;
    }

    private static EngineState blank(final EngineConfig config, final int maxLogicVersion) {
        return new EngineState(config.bounds(), OrderId.MAX_GENERATION, maxLogicVersion);
    }
}
