package io.everbook.site.protocol;

import io.everbook.api.AwaitSafe;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.Map;
import java.util.Set;

import static io.everbook.site.protocol.ScriptedSite.FIRST;
import static io.everbook.site.protocol.ScriptedSite.RECORDS;
import static io.everbook.site.protocol.ScriptedSite.at;
import static io.everbook.site.protocol.ScriptedSite.promoted;
import static org.assertj.core.api.Assertions.assertThat;

/** An injected bug must switch off its rule. Otherwise a search for it would say nothing about that rule. */
class SafeguardTest {
    @ParameterizedTest
    @CsvSource({"GENERATION_FENCE, 2, 33", "ANCESTRY, 0, 33", "ANCESTRY, 1, 33", "ANCESTRY, 2, 34"})
    void shouldIgnoreGenerationsOrCompareOnlyTheirNumbers(
        final Safeguard safeguard, final int founder, final int generation) {
        final ScriptedSite site = without(safeguard).store(promoted(FIRST, 1, 0b111, RECORDS, 7));
        site.peer(2).in(promoted(FIRST, founder, 0b111, RECORDS, 8));

        assertThat(site.start().step().generation()).isEqualTo(generation);
        assertThat(site.shared.history().lineage().lastPromotionNs()).isEqualTo(generation == 33 ? 7 : 8);
        assertThat(site.fork).isEmpty();
    }

    @Test
    void shouldMarkWhatNoSiteHasSynced() {
        assertThat(without(Safeguard.SYNC_BEFORE_MARK).serve(0).appendCommand(new AwaitSafe()).step().marks).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"1, LOST", "3, INTACT"})
    void shouldIgnoreWhatAStandbyHoldsOrRemembers(final int witness, final Trust trust) {
        final ScriptedSite site = ScriptedSite.empty(0);
        site.disabled = Set.of(Safeguard.STANDBY_RECORDS);
        site.peer(witness).holds(5);
        assertThat(site.start().step().trust()).isEqualTo(trust);

        site.files.clear();
        site.peer(witness).holds(0).remembered = Map.of(0, at(1));
        assertThat(site.start().step().trust()).isEqualTo(trust);
    }

    private static ScriptedSite without(final Safeguard safeguard) {
        return ScriptedSite.stopped(0).with(site -> site.disabled = Set.of(safeguard));
    }
}
