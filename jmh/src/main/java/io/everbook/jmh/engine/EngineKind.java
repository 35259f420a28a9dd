package io.everbook.jmh.engine;

/** The engines that the benchmark compares. */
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
    /** The exchange-core book with a command path like Everbook's. */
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
        throw new IllegalArgumentException("unknown engine: " + label);
    }

    abstract BenchmarkedEngine enter(Flow flow);
}
