package io.everbook.engine.rules.extension;

import io.everbook.engine.rules.Rule;
import io.everbook.protocol.CloseAccountDecoder;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Set;
import java.util.TreeSet;

import static org.assertj.core.api.Assertions.assertThat;

/** {@code -Deverbook.seed=N -Deverbook.seeds=1} repeats one seed. */
class HostileExtensionTest {
    private static final int SEEDS = Integer.getInteger("everbook.seeds", Suite.size(6, 300));
    private static final int RECORDS = 1_500;
    private static final int RECORDS_UNTIL_AFTER_ACTIVATION = 7;
    /** A change to the random choices of {@link HostileExtension} needs another seed. */
    private static final long SEED_WITH_AN_EARLY_ORDER = 17_332_420_534_505L;

    @Test
    @Rule({"EXT-3", "EXT-4", "EXT-9"})
    @Tag(Suite.MEDIUM)
    void shouldKeepEveryInvariantWhateverAnExtensionDoes() {
        final Set<String> reached = new TreeSet<>();
        final long first = Suite.seed();
        for (long seed = first; seed < first + SEEDS; seed++) {
            HostileExtensionRun.check(seed, RECORDS, event -> reached.add(
                event.text("liquidity", "reason", "commandTemplate")));
        }
        if (SEEDS > 1) {
            assertThat(reached).contains("PolicyFailed", "PolicyChanged", "ExtensionEvent", "MatchingPaused",
                "OrderExecuted TAKER", "OrderExecuted AUCTION", "OrderExecuted OFF_BOOK", "OrderTriggered",
                "OrderCancelled LIQUIDATION", "OrderCancelled POSITION_LIMIT", "OrderCancelled EXTENSION",
                "TradeBusted", "InstrumentRemoved", "InstrumentStateChanged OUTAGE", "InstrumentStateChanged POLICY",
                "CommandAccepted " + CloseAccountDecoder.TEMPLATE_ID);
        }
    }

    @Test
    @Rule("EXT-7")
    void shouldReportAnOrderThatAnExtensionEntersOnActivation() {
        final Set<String> reached = new TreeSet<>();
        HostileExtensionRun.check(
            SEED_WITH_AN_EARLY_ORDER, RECORDS_UNTIL_AFTER_ACTIVATION, event -> reached.add(event.name()));
        assertThat(reached).contains("OrderAccepted");
    }
}
