package io.everbook.jmh.engine;

import io.everbook.testkit.bench.engine.FlowFiles;

import java.nio.file.Path;

/** Loads or generates a flow by name. */
final class Flows {
    private static final String WIDE = "wide";
    private static final String RESTING = "resting-";
    private static final String LEVELS = "levels-";
    private static final String INSTRUMENTS = "instruments-";
    private static final int TRADING_MESSAGES = 500_000;
    private static final int WIDE_MESSAGES = 2_000_000;
    private static final int RESTING_MESSAGES = 1_000_000;
    /** The fixed number of orders in the flows that vary the number of levels or instruments. */
    private static final int SPREAD_ORDERS = 100_000;
    private static final long SEED = 7;

    private Flows() {
    }

    /**
     * Finds or makes a flow.
     *
     * @param name {@code trading}; {@code wide}; {@code resting-N} for N orders at rest; {@code levels-N} or {@code
     *     instruments-N} for 100,000 of them on N levels a side, or in as many books; or the file of a recorded flow.
     */
    static Flow of(final String name) {
        if (name.endsWith(FlowFiles.MARKET_SUFFIX)) {
            return MarketDay.read(Path.of(name));
        }
        if (name.equals(FlowFiles.TRADING)) {
            return TradingFlow.make(TRADING_MESSAGES, SEED);
        }
        if (name.equals(WIDE)) {
            return WideFlow.make(WIDE_MESSAGES, SEED);
        }
        if (name.startsWith(RESTING)) {
            return RestingFlow.make(number(name, RESTING), RESTING_MESSAGES, SEED);
        }
        if (name.startsWith(LEVELS)) {
            return RestingFlow.make(SPREAD_ORDERS, number(name, LEVELS), 1, RESTING_MESSAGES, SEED);
        }
        return name.startsWith(INSTRUMENTS)
            ? RestingFlow.make(SPREAD_ORDERS, 10, number(name, INSTRUMENTS), RESTING_MESSAGES, SEED)
            : Flow.read(Path.of(name));
    }

    private static int number(final String name, final String prefix) {
        return Integer.parseInt(name.substring(prefix.length()));
    }
}
