package io.everbook.site.aeron.validation;

import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.AdminRequestDecoder;
import io.aeron.cluster.codecs.ChallengeResponseDecoder;
import io.aeron.cluster.codecs.SessionCloseRequestDecoder;
import io.aeron.cluster.codecs.SessionKeepAliveDecoder;
import io.aeron.cluster.codecs.SessionMessageHeaderDecoder;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;

import java.net.InetSocketAddress;
import java.nio.ByteOrder;
import java.util.HashSet;
import java.util.Set;

/**
 * Validates the messages that Aeron's cluster and archive would decode without checking their lengths: client ingress,
 * consensus messages and archive requests. Each must be well formed and of a type that its port accepts.
 *
 * <p>Some messages open a session before the sender has authenticated. Their response channel must pass
 * {@link ResponseChannels}, and their rate is limited per address. Used by the driver's receiver.
 */
final class SessionMessages {
    private static final String CLIENTS = "SessionMessageHeader SessionConnectRequest SessionCloseRequest "
        + "SessionKeepAlive ChallengeResponse AdminRequest";
    private static final String MEMBERS = "CanvassPosition RequestVote Vote NewLeadershipTerm AppendPosition "
        + "CommitPosition CatchupPosition StopCatchup TerminationPosition TerminationAck BackupQuery ChallengeResponse "
        + "HeartbeatRequest";
    private static final String ARCHIVE = "ConnectRequest CloseSessionRequest StartRecordingRequest "
        + "StopRecordingRequest ReplayRequest StopReplayRequest ListRecordingsRequest ListRecordingsForUriRequest "
        + "ListRecordingRequest ExtendRecordingRequest RecordingPositionRequest TruncateRecordingRequest "
        + "StopRecordingSubscriptionRequest StopPositionRequest FindLastMatchingRecordingRequest "
        + "ListRecordingSubscriptionsRequest BoundedReplayRequest StopAllReplaysRequest ReplicateRequest "
        + "StopReplicationRequest StartPositionRequest DetachSegmentsRequest DeleteDetachedSegmentsRequest "
        + "PurgeSegmentsRequest AttachSegmentsRequest MigrateSegmentsRequest AuthConnectRequest ChallengeResponse "
        + "KeepAliveRequest TaggedReplicateRequest StartRecordingRequest2 ExtendRecordingRequest2 "
        + "StopRecordingByIdentityRequest ReplicateRequest2 PurgeRecordingRequest MaxRecordedPositionRequest "
        + "ArchiveIdRequest ReplayTokenRequest UpdateChannelRequest";
    private static final Set<String> OPENING = Set.of(
        "SessionConnectRequest", "BackupQuery", "HeartbeatRequest", "ConnectRequest", "AuthConnectRequest");

    /** The client messages that name a connection, always in their second field. */
    private static final IntHashSet FOR_CONNECTION = new IntHashSet();
    private static final int CONNECTION_OFFSET = MessageShape.HEADER_LENGTH + Long.BYTES;

    private static final int RESPONSE_STREAM_OFFSET = MessageShape.HEADER_LENGTH + Long.BYTES;
    private static final int SESSIONS_AT_ONCE = 512;
    private static final int SESSIONS_PER_SECOND = 512;

    private static final int CLIENTS_STREAM = AeronCluster.Configuration.ingressStreamId();
    private static final int MEMBERS_STREAM = ConsensusModule.Configuration.consensusStreamId();
    private static final int ARCHIVE_STREAM = AeronArchive.Configuration.controlStreamId();
    private static final Set<MessageShape> OPENING_SHAPES = new HashSet<>();
    private static final Int2ObjectHashMap<Int2ObjectHashMap<MessageShape>> SHAPES = new Int2ObjectHashMap<>();

    static {
        final String cluster = "io.aeron.cluster.codecs.";
        SHAPES.put(CLIENTS_STREAM, shapes(cluster, CLIENTS));
        SHAPES.put(MEMBERS_STREAM, shapes(cluster, MEMBERS));
        SHAPES.put(ARCHIVE_STREAM, shapes("io.aeron.archive.codecs.", ARCHIVE));
        FOR_CONNECTION.add(SessionMessageHeaderDecoder.TEMPLATE_ID);
        FOR_CONNECTION.add(SessionKeepAliveDecoder.TEMPLATE_ID);
        FOR_CONNECTION.add(SessionCloseRequestDecoder.TEMPLATE_ID);
        FOR_CONNECTION.add(AdminRequestDecoder.TEMPLATE_ID);
        FOR_CONNECTION.add(ChallengeResponseDecoder.TEMPLATE_ID);
    }

    private final SourceRateLimiter sessions = new SourceRateLimiter(SESSIONS_AT_ONCE, SESSIONS_PER_SECOND);

    private static Int2ObjectHashMap<MessageShape> shapes(final String codecs, final String names) {
        final Int2ObjectHashMap<MessageShape> shapes = new Int2ObjectHashMap<>();
        for (final String name : names.split(" ")) {
            final MessageShape shape = MessageShape.of(decoder(codecs + name + "Decoder"));
            shapes.put(shape.templateId(), shape);
            if (OPENING.contains(name)) {
                OPENING_SHAPES.add(shape);
            }
        }
        return shapes;
    }

    private static Class<?> decoder(final String name) {
        try {
            return Class.forName(name);
        } catch (final ClassNotFoundException ex) {
            throw new IllegalStateException("this version of Aeron has no " + name, ex);
        }
    }

    /** Whether a stream carries such messages. */
    static boolean areOn(final int stream) {
        return SHAPES.containsKey(ConsensusStream.plain(stream));
    }

    /** Whether only sites send on a stream. */
    static boolean isOfSites(final int stream) {
        return ConsensusStream.plain(stream) == MEMBERS_STREAM || stream == ARCHIVE_STREAM;
    }

    /** Whether an admitted message names a client connection. */
    static boolean isForConnection(final int stream, final DirectBuffer buffer, final int offset) {
        return stream == CLIENTS_STREAM && FOR_CONNECTION.contains(MessageShape.templateId(buffer, offset));
    }

    /** Returns the connection that the message names. */
    static long connection(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + CONNECTION_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /** Returns the term of a message for an open connection. */
    static long term(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + MessageShape.HEADER_LENGTH, ByteOrder.LITTLE_ENDIAN);
    }

    /** Whether a message, or the first fragment of one, may be decoded. */
    boolean admit(
        final int stream,
        final DirectBuffer buffer,
        final int offset,
        final int length,
        final InetSocketAddress source,
        final long nowNs) {
        if (length < MessageShape.HEADER_LENGTH) {
            return false;
        }
        final MessageShape shape =
            SHAPES.get(ConsensusStream.plain(stream)).get(MessageShape.templateId(buffer, offset));
        if (shape == null || shape.measure(buffer, offset, length) == MessageShape.REFUSED) {
            return false;
        }
        return !OPENING_SHAPES.contains(shape)
            || sessions.take(source, nowNs) && ResponseChannels.isSafe(shape.firstText(buffer, offset),
                buffer.getInt(offset + RESPONSE_STREAM_OFFSET, ByteOrder.LITTLE_ENDIAN));
    }

    /** Whether an image of this stream gains rights by a logon. */
    static boolean isAuthenticated(final int stream) {
        return stream == CLIENTS_STREAM || stream == ARCHIVE_STREAM;
    }

    static boolean isArchive(final int stream) {
        return stream == ARCHIVE_STREAM;
    }

    /** Returns the credentials of an admitted message that opens a session, and null for any other message. */
    static byte[] credentials(final int stream, final DirectBuffer buffer, final int offset) {
        final MessageShape shape =
            SHAPES.get(ConsensusStream.plain(stream)).get(MessageShape.templateId(buffer, offset));
        return OPENING_SHAPES.contains(shape) ? shape.secondText(buffer, offset) : null;
    }
}
