package io.everbook.site.aeron;

import java.util.Set;
import java.util.regex.Pattern;

/** Every text of Aeron's that a site interprets: error messages, class names in stack traces, labels and aliases. */
public final class AeronTexts {
    /** The classes that read the Raft log. */
    public static final Set<String> LOG_READERS =
        Set.of("io.aeron.cluster.LogAdapter", "io.aeron.cluster.service.BoundedLogAdapter");
    /** The class that replays a recording. */
    public static final Set<String> LOG_REPLAY = Set.of("io.aeron.archive.ReplaySession");
    /** The class that writes a recording. */
    public static final Set<String> LOG_RECORDING = Set.of("io.aeron.archive.RecordingWriter");
    /** Errors of a replay whose recording is damaged. */
    public static final Set<String> DAMAGED =
        Set.of("unexpected end of recording", "recording segment not found", "CRC checksum mismatch");
    /** The error of a service that has missed a part of the log. */
    public static final String LOG_GAP = "Cluster log must be contiguous";
    /** The error of an archive that has less than 128 MiB free when a recording starts. */
    public static final String LOW_STORAGE = "low storage threshold";

    /** Errors of a full file system. The JVM reports the last one when a sparse mapped file cannot grow. */
    public static final Set<String> NO_SPACE = Set.of(
        "insufficient usable storage", LOW_STORAGE, "No space left", "Disk quota exceeded", "unsafe memory access");
    /** Errors of a service's request after the consensus module, or the service's Aeron client, has closed. */
    public static final Set<String> MODULE_CLOSED = Set.of("publication is not connected", "publication is closed");
    /** The timeout of a cluster client that is paused while it turns to a new leader. It then closes itself. */
    public static final String LEADER_CHANGE_TIMEOUT = "failed to add new leader ingress publication";
    /** Errors of a copy of the log that the other site has abandoned. The site that needs the log asks again. */
    public static final Set<String> ABANDONED_COPY = Set.of("no connection established for replayChannel",
        "response publication is closed", "log replication failed to stop");
    /** The alias of a leader's log channel. */
    public static final String LOG_ALIAS = "log";
    /** The segment in the error of a replay. Groups: recording id, base position. */
    public static final Pattern SEGMENT = Pattern.compile("segmentFile=(\\d+)-(\\d+)\\.rec");
    /** The driver's event for a send that failed. Group: host. */
    public static final Pattern SEND_FAILURE =
        Pattern.compile("failed to send datagram to [^/]*/(\\S+):\\d+, cause: .*");
    /** The status counter's label of a follower's log channel. Group: the channel's tag. */
    public static final Pattern LOG_CHANNEL = Pattern.compile("(?=.*alias=log-cm).*[?|]tags=(\\d+),");
    /** What Aeron appends to a client's description of itself. Groups: address and port, the stream's session id. */
    public static final Pattern SESSION_SOURCE = Pattern.compile("sourceIdentity=(\\S+) sessionId=(-?\\d+)$");

    private static final Pattern LOG_LABEL = Pattern.compile("[?|]alias=" + LOG_ALIAS + "(\\||\\s|$)");
    private static final int STREAM_IN_LABEL = 3;

    private AeronTexts() {
    }

    /** Whether a stream's counter with this label belongs to a leader's log. */
    public static boolean isOfLog(final String label) {
        return LOG_LABEL.matcher(label).find();
    }

    /** The stream id in the label of a recording's position counter. */
    public static String recordedStream(final String label) {
        return label.split(" ")[STREAM_IN_LABEL];
    }
}
