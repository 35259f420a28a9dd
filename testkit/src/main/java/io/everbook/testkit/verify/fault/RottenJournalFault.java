package io.everbook.testkit.verify.fault;

import io.everbook.journal.JournalException;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SplittableRandom;

/**
 * Flips a bit in the last journal record of a stopped follower. The site must refuse to start and report the location
 * of the damage. When the fault ends the bit is restored, as it would be from a backup.
 */
final class RottenJournalFault extends RefusalFault {
    private static final int BITS = 8;
    private Path file;
    private long offset;
    private int bit;

    private RottenJournalFault(final SplittableRandom random) {
        super(random);
    }

    static Fault of(final SplittableRandom random) {
        return new RottenJournalFault(random);
    }

    @Override
    void spoil(final FaultTargets targets) {
        try (JournalReader reader = JournalReader.open(targets.workspace().journal(victim().name()))) {
            final RecordView record = new RecordView();
            reader.seek(reader.lastSequence());
            reader.next(record);
            final JournalException place = reader.fault("");
            file = Path.of(place.file());
            offset = place.offset() + random().nextInt(Long.BYTES, record.storedLength());
        }
        bit = 1 << random().nextInt(BITS);
        turn();
    }

    @Override
    public void lift(final FaultTargets targets) {
        if (victim().isAlive()) {
            complain(" is running although its last journal record is corrupt");
        }
        targets.kill(victim());
        victim().kill();
        turn();
        targets.start(victim());
    }

    private void turn() {
        final ByteBuffer one = ByteBuffer.allocate(1);
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            channel.read(one, offset);
            one.put(0, (byte) (one.get(0) ^ bit)).rewind();
            channel.write(one, offset);
            channel.force(false);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot flip a bit in " + file, e);
        }
    }
}
