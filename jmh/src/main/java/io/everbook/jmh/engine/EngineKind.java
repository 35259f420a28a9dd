package io.everbook.jmh.engine;

/**
 * Who races.
 */
enum EngineKind {
    /** The engine's own books, called directly. */
    CORE("core") {
        @Override
        BenchmarkedEngine enter(final Flow flow) {
            return new DirectBook(flow, CoreBook::new);
        }
    },
    /** The engine as sites run it. */
    FRONT_DOOR("front-door") {
        @Override
        BenchmarkedEngine enter(final Flow flow) {
            return new FullCommandPath(flow);
        }
    },
    /** exchange-core's direct book. */
    EXCHANGE_CORE("exchange-core") {
        @Override
        BenchmarkedEngine enter(final Flow flow) {
            return new DirectBook(flow, ExchangeCoreBook::new);
        }
    },
    /** The same book behind a door like ours. */
    EXCHANGE_CORE_DOOR("exchange-core-door") {
        @Override
        BenchmarkedEngine enter(final Flow flow) {
            return new PeerCommandPath(flow);
        }
    },
    /** Parity's book. */
    PARITY("parity") {
        @Override
        BenchmarkedEngine enter(final Flow flow) {
            return new DirectBook(flow, ParityBook::new);
        }
    };

    private final String label;

    EngineKind(final String label) {
        this.label = label;
    }

    static EngineKind of(final String label) {
        for (final EngineKind racer : values()) {
            if (racer.label.equals(label)) {
                return racer;
            }
        }
        throw new IllegalArgumentException("nobody races as " + label);
    }

    abstract BenchmarkedEngine enter(Flow flow);
}
