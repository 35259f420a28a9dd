package io.everbook.site.replication;

import io.everbook.api.Epoch;
import io.everbook.client.history.Lineage;
import io.everbook.protocol.BeaconSupplementEncoder;
import io.everbook.protocol.BeaconTermsEncoder;
import io.everbook.protocol.ExplainEncoder;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteBeaconDecoder;
import io.everbook.protocol.SiteBeaconEncoder;
import io.everbook.site.ClusterSecret;
import io.everbook.site.aeron.validation.MessageShape;
import io.everbook.site.generation.Attribution;
import io.everbook.site.generation.Generation;
import io.everbook.site.generation.MessageAuthenticator;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.History;
import io.everbook.site.protocol.LogPosition;
import io.everbook.site.protocol.RecordId;
import io.everbook.site.protocol.SiteIds;
import io.everbook.site.protocol.Trust;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

class BeaconCodecTest {
    private static final int RECEIVER = 2;
    private static final int TERMS_LENGTH = MessageHeaderEncoder.ENCODED_LENGTH + BeaconTermsEncoder.BLOCK_LENGTH;
    private static final Generation LONGEST = new Generation(Epoch.GENERATION_MAX, -1, 999_999_999_999_999_999L, -1,
        false, false, new Attribution("p".repeat(32), "r".repeat(ExplainEncoder.textLength())));
    private static final Beacon BEACON = new Beacon(3, new History(LONGEST, new Lineage(-9, List.of(
        new Lineage.Link(32, 1, 2, 0, true, true), new Lineage.Link(LONGEST.number(), 3, 4, 5, false, false)))),
        new SiteIds.Version(6, -7), 8,
        new Beacon.Position(new RecordId(9, -22), new LogPosition(27, 10), 11, new LogPosition(28, 12),
            new LogPosition(29, 13), new RecordId(21, -23)), Beacon.STANDBY, 1, 2,
        new Beacon.Want(1, 14, 15, 16), 17, new Beacon.Recovery(Trust.COPIED, false, true, 18, 19, 20),
        new Beacon.Right(24, true), new Beacon.Clock(-25, true), Map.of(RECEIVER, new LogPosition(30, 26)));

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[StandbyFeedSender.PACKET]);

    @Test
    void shouldCarryEveryFieldOfTheLargestBeaconInOnePacket() {
        final byte[] sessions = new byte[SessionMarks.SESSIONS_PER_BEACON * 2 * Long.BYTES];
        final MessageAuthenticator authenticator = new ClusterSecret("secret").stamp();
        final int length = authenticator.put(
            buffer, BeaconCodec.encode(BEACON, RECEIVER, buffer).putSessions(sessions, 0, sessions.length).limit());

        assertThat(authenticator.isOn(MessageShape.of(SiteBeaconDecoder.class), buffer, 0, length)).isTrue();
        assertThat(decode()).isEqualTo(BEACON);
    }

    @Test
    void shouldReadTheBeaconOfAnOlderBuild() {
        final byte[] text = LONGEST.render().getBytes(UTF_8);
        new SiteBeaconEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .sequence(9).logPosition(10).siteList(6).putGeneration(text, 0, text.length);

        assertThat(decode().history()).isEqualTo(History.withoutAncestors(LONGEST));
        assertThat(decode().position()).isEqualTo(
            new Beacon.Position(new RecordId(9, 0), at(10), 0, at(10), LogPosition.UNBOUNDED, RecordId.NONE));
        assertThat(decode().list().matches(BEACON.list())).isTrue();
    }

    @Test
    void shouldReadTheBeaconOfAReleaseWithoutChecksums() {
        encodeWithout(TERMS_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH + BeaconSupplementEncoder.BLOCK_LENGTH);

        assertThat(decode().position()).isEqualTo(new Beacon.Position(
            new RecordId(9, 0), at(10), 11, at(12), new LogPosition(Long.MAX_VALUE, 13), new RecordId(21, 0)));
        assertThat(decode().clock().offsetNs()).isZero();
        assertThat(decode().remembered()).containsEntry(RECEIVER, at(0));
    }

    @Test
    void shouldReadTheBeaconOfAReleaseWithoutTerms() {
        encodeWithout(TERMS_LENGTH);

        assertThat(decode().position()).isEqualTo(new Beacon.Position(
            new RecordId(9, -22), at(10), 11, at(12), new LogPosition(Long.MAX_VALUE, 13), new RecordId(21, -23)));
        assertThat(decode().remembered()).containsEntry(RECEIVER, at(26));
    }

    private static LogPosition at(final long position) {
        return new LogPosition(0, position);
    }

    private void encodeWithout(final int missing) {
        final int length = BeaconCodec.encode(BEACON, RECEIVER, buffer).limit();
        final int blockLength = new MessageHeaderDecoder().wrap(buffer, 0).blockLength();
        final int blockEnd = MessageHeaderEncoder.ENCODED_LENGTH + blockLength;
        buffer.putBytes(blockEnd - missing, buffer.byteArray().clone(), blockEnd, length - blockEnd);
        new MessageHeaderEncoder().wrap(buffer, 0).blockLength(blockLength - missing);
    }

    private Beacon decode() {
        return BeaconCodec.decode(
            new SiteBeaconDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder()), RECEIVER);
    }
}
