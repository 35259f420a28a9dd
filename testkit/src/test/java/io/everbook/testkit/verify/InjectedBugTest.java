package io.everbook.testkit.verify;

import io.everbook.client.BrokenClients;
import io.everbook.engine.FaultyEngine;
import io.everbook.testkit.process.SitePatches;
import io.everbook.testkit.verify.check.Invariant;
import io.everbook.testkit.verify.check.Tally;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

class InjectedBugTest {
    @Test
    void shouldHaveAPlantForEveryFaultyEngine() {
        final List<String> bugs = Stream.of(InjectedBug.values()).map(Enum::name).toList();

        assertThat(bugs).containsAll(Stream.of(FaultyEngine.values()).map(Enum::name).toList());
        assertThat(Stream.of(InjectedBug.values())).allMatch(bug -> InjectedBug.of(bug.label()) == bug);
    }

    @Test
    void shouldCountALongOutageOnlyForTheBugThatCausesOutages() {
        final Tally tally = new Tally();
        tally.checkTiming(Invariant.I28, false, () -> "an outage");
        assertThat(Stream.of(InjectedBug.values()).filter(bug -> !bug.detectedBy(tally).isEmpty()))
            .containsExactly(InjectedBug.STANDSTILL);

        tally.violated(Invariant.I1, "a duplicate");
        assertThat(InjectedBug.NO_DEDUPE.detectedBy(tally)).containsExactly(Invariant.I1);
        assertThat(InjectedBug.STANDSTILL.detectedBy(tally)).containsExactly(Invariant.I28);
    }

    @Test
    void shouldFindTheMethodOfEveryBugThatPatchesAProcess() {
        assertThat(SitePatches.bugs()).isSubsetOf(Stream.of(InjectedBug.values()).map(Enum::name).toList())
            .allSatisfy(bug -> assertThat(SitePatches.of(bug)).isPresent());
        assertThatNoException().isThrownBy(BrokenClients::patches);
    }
}
