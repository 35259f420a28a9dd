package io.everbook.engine.reference;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Random commands in a file, as a log would give them to any replica, and the replica that plays them: a process of its
 * own, which now and then goes on from its own snapshot and prints the full hash at every thousandth sequence.
 */
final class RecordedLog {
    private static final int HASH_EVERY = 1_000;
    private static final int RESTORE_ONE_IN = 700;

    private RecordedLog() {
    }

    static void write(final Path file, final long seed, final int commands) throws IOException {
        final ReferenceEngine reference = new ReferenceEngine(CommandGenerator.limitsOf(seed));
        final Player player = new Player(reference.state);
        final CommandGenerator generator = new CommandGenerator(seed, reference, player);
        try (DataOutputStream out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
            out.writeLong(seed);
            out.writeInt(commands);
            for (int sequence = 1; sequence <= commands; sequence++) {
                final Step step = generator.next();
                final byte[] command = player.resolve(step);
                player.played(step, step.quarantined
                    ? reference.quarantine(sequence, step.timeNs, step.connection, command)
                    : reference.apply(sequence, step.timeNs, step.connection, command));
                out.writeLong(step.timeNs);
                out.writeLong(step.connection);
                out.writeBoolean(step.quarantined);
                out.writeInt(command.length);
                out.write(command);
            }
        }
    }

    /** Plays a file: its name, and the seed of when to go on from a snapshot. */
    public static void main(final String[] arguments) throws IOException {
        final Chance restores = new Chance(Long.parseLong(arguments[1]));
        try (DataInputStream in =
            new DataInputStream(new BufferedInputStream(Files.newInputStream(Path.of(arguments[0]))))) {
            final FastEngine engine = new FastEngine(CommandGenerator.limitsOf(in.readLong()), (byte) 0);
            final int commands = in.readInt();
            for (int sequence = 1; sequence <= commands; sequence++) {
                final long timeNs = in.readLong();
                final Step step = new Step(sequence, in.readLong(), timeNs, null).quarantined(in.readBoolean());
                engine.apply(sequence, step, in.readNBytes(in.readInt()));
                if (restores.below(RESTORE_ONE_IN) == 0) {
                    engine.restore(engine.snapshot());
                }
                if (sequence % HASH_EVERY == 0) {
                    System.out.println(sequence + " " + Long.toHexString(engine.engine().fullHash()));
                }
            }
        }
    }
}
