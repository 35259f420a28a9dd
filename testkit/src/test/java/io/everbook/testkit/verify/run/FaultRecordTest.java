package io.everbook.testkit.verify.run;

import io.everbook.testkit.verify.fault.FaultKind;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

class FaultRecordTest {
    @Test
    void shouldAnswerForTheSilenceOfOthersWhileItTookTheQuorum() {
        final FaultRecord killed = strike(FaultKind.KILL_TWO);
        final FaultRecord delayed = strike(FaultKind.DELAY);
        delayed.over(System.nanoTime());
        killed.over(System.nanoTime());
        final FaultRecord later = strike(FaultKind.DELAY);
        later.over(System.nanoTime());

        assertThat(killed.silences(delayed)).isTrue();
        assertThat(killed.silences(later)).isFalse();
        assertThat(delayed.silences(killed)).isFalse();
    }

    @Test
    void shouldExtendItsBoundOnlyAfterAScriptHasRemovedTheQuorum() {
        final FaultRecord blocked = strike(FaultKind.BLOCKED_TRAFFIC);
        blocked.lifted(blocked.struckNs() + SECONDS.toNanos(8));
        assertThat(blocked.boundNs(1_000)).isEqualTo(SECONDS.toNanos(1));

        blocked.quorumRemoved();
        assertThat(blocked.boundNs(1_000)).isEqualTo(SECONDS.toNanos(1 + 8 + 15));
    }

    @Test
    void shouldExplainAeronsErrorsAtAStalledSiteButNeitherDamageNorOtherErrors() {
        assertThat(List.of(
            "ERROR inquiry agent: io.aeron.exceptions.TimeoutException: ERROR - Archive connect timeout",
            "ERROR driver: io.aeron.exceptions.ControlProtocolException: ERROR - unknown subscription: 6921",
            "ERROR service container: io.aeron.exceptions.AeronException: ERROR - Aeron client is terminating",
            "ERROR io.aeron.archive.client.ArchiveException: ERROR - response channel from archive is not connected",
            "ERROR io.aeron.archive.client.ArchiveException: ERROR - failed to send get stop position request"))
            .allMatch(FaultKind.STALLED_THREAD::explains);
        assertThat(List.of(
            "ERROR watch: java.lang.NullPointerException",
            "ERROR archive: io.aeron.archive.client.ArchiveException: ERROR - CRC checksum mismatch",
            "FATAL in the start of a term, sequence=7 logPosition=96: the site halts"))
            .noneMatch(FaultKind.STALLED_THREAD::explains);
    }

    private static FaultRecord strike(final FaultKind kind) {
        return new FaultRecord(kind, "one", 0, false, new LogWindow(Map.of(), Map::of));
    }
}
