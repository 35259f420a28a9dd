package io.everbook.testkit.replay;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * Computes the SHA-256 of a flow's canonical report. Its lines are stably sorted by sequence and kind, and joined by
 * line feeds without a final one. Lines arrive in sequence order, so only those of one sequence are buffered.
 */
public final class FlowReport {
    private final StringBuilder[] lines = new StringBuilder[Line.values().length];
    private final MessageDigest digest;
    private long count;
    private long digested;

    /** The kinds of lines, in the order of their first column. */
    public enum Line {
        /** A new order acknowledged. */
        NEW,
        TRADE,
        /** An order, or the rest of one, ended. */
        CANCELLED,
        /** An order modified. */
        MODIFIED,
        CANCEL_REJECTED,
        MODIFY_REJECTED
    }

    /** Begins an empty report. */
    public FlowReport() {
        for (int i = 0; i < lines.length; i++) {
            lines[i] = new StringBuilder();
        }
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * Adds a line of the current sequence.
     *
     * @param columns after the first, the sequence leading.
     */
    public void add(final Line kind, final long... columns) {
        final StringBuilder text = lines[kind.ordinal()].append('\n').append(kind.ordinal());
        for (final long column : columns) {
            text.append(',').append(column);
        }
        count++;
    }

    /** Completes the current sequence. */
    public void endOfSequence() {
        for (final StringBuilder text : lines) {
            if (!text.isEmpty()) {
                digest(text.toString().getBytes(StandardCharsets.US_ASCII));
                text.setLength(0);
            }
        }
    }

    /** {@return the number of lines} */
    public long count() {
        return count;
    }

    /**
     * Completes the report, after which no lines can be added.
     *
     * @return its SHA-256 in lower-case hexadecimal.
     */
    public String sha256() {
        endOfSequence();
        return HexFormat.of().formatHex(digest.digest());
    }

    private void digest(final byte[] text) {
        final int lineFeed = digested == 0 ? 1 : 0;
        digest.update(text, lineFeed, text.length - lineFeed);
        digested += text.length;
    }
}
