package io.everbook.site;

import io.everbook.api.Command;
import io.everbook.api.DefineParticipant;
import io.everbook.api.internal.Feature;
import io.everbook.client.compact.CommandPacker;
import io.everbook.client.compact.CompactBatch;
import io.everbook.embedded.StopPoints;
import io.everbook.engine.Genesis;
import io.everbook.journal.JournalReader;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.LogonEncoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.ParticipantDefinedDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

import static org.assertj.core.api.Assertions.assertThat;

/** A site uses compact batches from their logic version on, and they do not change its journal. */
class CompactBatchesTest {
    private static final int PARTITION = 1;
    private static final int COMMANDS = 10;

    private final UnsafeBuffer command = new UnsafeBuffer(new byte[Command.MAX_ENCODED_LENGTH]);
    private final CompactBatch received = new CompactBatch();
    private long number;

    @TempDir
    private Path directory;

    @Test
    void shouldWriteTheSameJournalAndSendTheSameEventsInBothFormats(@TempDir final Path other) {
        final byte[] plain = respond(directory, Feature.COMPACT_BATCHES.since(), CompactBatch.REQUEST, false);
        final byte[] compact = respond(other, Feature.COMPACT_BATCHES.since(), CompactBatch.REQUEST, true);

        assertThat(received.decode(new UnsafeBuffer(compact), 0, compact.length)).isTrue();
        assertThat(received.count()).isEqualTo(COMMANDS);
        assertThat(compact).isEqualTo(plain);
        assertThat(chain(other)).isEqualTo(chain(directory));
    }

    @Test
    void shouldSendPlainEventsToAClientThatHasNotAsked() {
        assertThat(template(respond(directory, Feature.COMPACT_BATCHES.since(), 0, false)))
            .isEqualTo(ParticipantDefinedDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldNeitherDecodeNorSendThemWhileAnEarlierReleaseMayBeAMember() {
        assertThat(template(respond(directory, Feature.COMPACT_BATCHES.since() - 1, CompactBatch.REQUEST, true)))
            .isEqualTo(CommandRefusedDecoder.TEMPLATE_ID);
    }

    /** Logs on, sends a batch and returns the response to it. */
    private byte[] respond(final Path site, final int logicVersion, final int request, final boolean isCompact) {
        number = 0;
        try (LoneLeader leader = new LoneLeader(site, Genesis.OPERATOR_PARTICIPANT, StopPoints.NONE, logicVersion)) {
            command.setMemory(0, command.capacity(), (byte) 0);
            final LogonEncoder logon = new LogonEncoder().wrapAndApplyHeader(command, 0, new MessageHeaderEncoder());
            logon.header().session(Genesis.OPERATOR_SESSION).partition(PARTITION).reserved(request);
            leader.bring(command, 0, logon.limit());
            leader.egress.clear();

            final CommandPacker batch = new CommandPacker(PARTITION, () -> isCompact);
            for (int i = 0; i < COMMANDS; i++) {
                assertThat(batch.add(command, 0, encode(new DefineParticipant().participant(2 + i)))).isTrue();
            }
            leader.bring(batch.buffer(), batch.offset(), batch.length());
            assertThat(leader.halts).isEmpty();
            assertThat(leader.egress).hasSize(1);
            return leader.egress.get(0);
        }
    }

    private int encode(final Command<?> next) {
        return next.encode(command, 0, PARTITION, Genesis.OPERATOR_SESSION, ++number, 0);
    }

    private static int template(final byte[] message) {
        return new MessageHeaderDecoder().wrap(new UnsafeBuffer(message), 0).templateId();
    }

    private static long chain(final Path site) {
        try (JournalReader reader = JournalReader.open(site.resolve("journal"))) {
            reader.seek(reader.lastSequence() + 1);
            return reader.chain();
        }
    }
}
