package io.everbook.jmh.pipeline;

/** The ways in which the embedded exchange is run. A venue has 1,000 sessions and takes snapshots. */
enum Variant {
    SINGLE("Everbook", "", false, false),
    BATCH("Everbook, batches", "batch", true, false),
    VENUE("Everbook venue", "venue", false, true),
    VENUE_BATCH("Everbook venue, batches", "venueBatch", true, true),
    MARKETS("Everbook, 100 instruments", "markets", false, false),
    CONTROLS("Everbook, 100 and controls", "controls", false, false);

    final String label;
    /** The prefix of the keys in the JSON report. */
    final String key;
    final boolean batches;
    final boolean venue;

    Variant(final String label, final String key, final boolean batches, final boolean venue) {
        this.label = label;
        this.key = key;
        this.batches = batches;
        this.venue = venue;
    }

    boolean hasManyInstruments() {
        return this == MARKETS || this == CONTROLS;
    }
}
