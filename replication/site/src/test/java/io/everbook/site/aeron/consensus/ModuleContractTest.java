package io.everbook.site.aeron.consensus;

import io.aeron.AeronCounters;
import io.aeron.archive.status.RecordingPos;
import io.aeron.cluster.ElectionState;
import io.everbook.site.aeron.AeronTexts;
import io.everbook.site.state.CounterIds;
import io.everbook.testing.Suite;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The names that a real consensus module gives to its log, and the settings that it rereads while it runs.
 */
@Tag(Suite.SYSTEM)
class ModuleContractTest {
    @TempDir
    private Path directory;
    private ScriptedCluster cluster;

    @BeforeEach
    void start() {
        cluster = new ScriptedCluster(directory, false);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldNameALeadersLogAndItsRecording() {
        cluster.join(cluster.elect(-1, 0), 0);

        assertThat(labels(AeronCounters.DRIVER_PUBLISHER_POS_TYPE_ID))
            .anyMatch(label -> label.matches(".*alias=" + AeronTexts.LOG_ALIAS + "([| ].*)?"));
        assertThat(labels(RecordingPos.RECORDING_POSITION_TYPE_ID).map(AeronTexts::recordedStream))
            .containsExactly(String.valueOf(cluster.context.logStreamId()));
        assertThat(directory.resolve("archive").toFile().list())
            .anyMatch(name -> AeronTexts.SEGMENT.matcher("segmentFile=" + name).matches());
    }

    @Test
    void shouldTagAFollowersLogChannel() {
        cluster.announce(0);
        cluster.await(ElectionState.FOLLOWER_LOG_AWAIT);

        assertThat(labels(AeronCounters.DRIVER_RECEIVE_CHANNEL_STATUS_TYPE_ID))
            .anyMatch(label -> AeronTexts.LOG_CHANNEL.matcher(label).lookingAt());
    }

    @Test
    void shouldRereadTheElectionTimeoutDuringABallot() {
        cluster.context.electionTimeoutNs(TimeUnit.HOURS.toNanos(1));
        cluster.requestVote(0);
        cluster.await(ElectionState.FOLLOWER_BALLOT);

        cluster.context.electionTimeoutNs(0);

        cluster.await(ElectionState.CANVASS);
    }

    @Test
    void shouldNumberTheStatesWithoutALeaderFirst() {
        assertThat(Stream.of(ElectionState.values()).filter(s -> s.code() <= ElectionState.FOLLOWER_BALLOT.code()))
            .map(Enum::name).containsExactly("INIT", "CANVASS", "NOMINATE", "CANDIDATE_BALLOT", "FOLLOWER_BALLOT");
    }

    private Stream<String> labels(final int type) {
        final CountersReader counters = cluster.aeron.countersReader();
        return CounterIds.ofType(counters, type).mapToObj(counters::getCounterLabel);
    }
}
