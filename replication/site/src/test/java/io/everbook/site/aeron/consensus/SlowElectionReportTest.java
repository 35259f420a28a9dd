package io.everbook.site.aeron.consensus;

import io.aeron.cluster.ElectionState;
import io.everbook.logging.Log;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

import static org.assertj.core.api.Assertions.assertThat;

class SlowElectionReportTest {
    private static final long MS = 1_000_000;
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private final SlowElectionReport electionReport =
        new SlowElectionReport(Log.to(new PrintStream(errors, true, StandardCharsets.UTF_8)));

    @Test
    void shouldNameTheStatesOfALongElection() {
        electionReport.begin(0);
        electionReport.left(ElectionState.CANVASS.code(), 300 * MS);
        electionReport.left(ElectionState.FOLLOWER_CATCHUP.code(), 900 * MS);
        electionReport.end(900 * MS, 400 * MS);

        assertThat(errors.toString(StandardCharsets.UTF_8).strip())
            .matches("WARN \\S+Z this site was in an election for 900 ms: CANVASS 300, FOLLOWER_CATCHUP 600");
    }

    @Test
    void shouldSayNothingOfAnElectionThatKeptItsTime() {
        electionReport.begin(0);
        electionReport.left(ElectionState.CANVASS.code(), 300 * MS);
        electionReport.end(300 * MS, 400 * MS);

        assertThat(errors.size()).isZero();
    }
}
