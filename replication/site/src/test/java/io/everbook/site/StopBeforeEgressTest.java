package io.everbook.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.everbook.embedded.StopPoint;
import io.everbook.engine.Genesis;
import io.everbook.protocol.DefineParticipantEncoder;
import io.everbook.protocol.LogonEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteReportEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import io.everbook.protocol.TestRequestEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StopBeforeEgressTest {
    private final List<Long> stops = new ArrayList<>();
    private final UnsafeBuffer command = new UnsafeBuffer(new byte[128]);
    @TempDir
    private Path directory;
    private LoneLeader site;

    @BeforeEach
    void lead() {
        site = new LoneLeader(directory, Genesis.SITES, this::reached);
        stops.clear();
    }

    @AfterEach
    void end() {
        site.close();
    }

    @Test
    void shouldPassByAReportThatTellsNobodyAnything() {
        new SiteReportEncoder().wrapAndApplyHeader(command, 0, new MessageHeaderEncoder())
            .members(3).header().partition(1);
        send(SiteReportEncoder.BLOCK_LENGTH);

        assertThat(stops).isEmpty();
        assertThat(site.halts).isEmpty();
    }

    @Test
    void shouldStopAtANumberedCommandButNotAtALogonATestRequestOrADuplicate() {
        site.close();
        site = new LoneLeader(directory.resolve("operator"), 1, this::reached);
        new LogonEncoder().wrapAndApplyHeader(command, 0, new MessageHeaderEncoder()).header().partition(1).session(1);
        send(LogonEncoder.BLOCK_LENGTH);
        new TestRequestEncoder().wrapAndApplyHeader(command, 0, new MessageHeaderEncoder());
        send(TestRequestEncoder.BLOCK_LENGTH);
        new DefineParticipantEncoder().wrapAndApplyHeader(command, 0, new MessageHeaderEncoder())
            .participant(2).header().commandNumber(1);
        send(DefineParticipantEncoder.BLOCK_LENGTH);
        send(DefineParticipantEncoder.BLOCK_LENGTH);

        assertThat(stops).containsExactly(7L);
        assertThat(site.halts).isEmpty();
    }

    private void reached(final StopPoint point, final long sequence) {
        if (point == StopPoint.AFTER_COMMIT_BEFORE_EGRESS) {
            stops.add(sequence);
        }
    }

    private void send(final int blockLength) {
        site.bring(command, 0, MessageHeaderEncoder.ENCODED_LENGTH + blockLength);
    }
}
