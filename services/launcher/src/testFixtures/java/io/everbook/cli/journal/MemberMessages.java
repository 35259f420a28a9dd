package io.everbook.cli.journal;

import io.everbook.protocol.DiskReportEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.RecoverKeyEncoder;
import org.agrona.concurrent.UnsafeBuffer;

/** Appends a member's disk report and its approval of a key. No engine computes these records. */
final class MemberMessages {
    private MemberMessages() {
    }

    static void append(final EveryMessage day) {
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        final UnsafeBuffer report = new UnsafeBuffer(new byte[header.encodedLength() + DiskReportEncoder.BLOCK_LENGTH]);
        new DiskReportEncoder().wrapAndApplyHeader(report, 0, header).missingBytes(4_096).member(2).members(3);
        day.appendWithoutAnswer(report);
        final UnsafeBuffer key = new UnsafeBuffer(new byte[header.encodedLength() + RecoverKeyEncoder.BLOCK_LENGTH]);
        new RecoverKeyEncoder().wrapAndApplyHeader(key, 0, header).name("alice").proof("ed25519:" + "cd".repeat(32))
            .member(2).members(3).text("lost laptop");
        day.appendWithoutAnswer(key);
    }
}
