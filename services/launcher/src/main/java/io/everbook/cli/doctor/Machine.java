package io.everbook.cli.doctor;

import io.everbook.api.JvmFlags;
import io.everbook.cli.support.JavaRuntime;
import io.everbook.journal.Platform;
import org.agrona.concurrent.SystemEpochNanoClock;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The checks' access to the host. Tests override what they cannot configure, such as kernel limits. */
class Machine {
    private static final int SYNCS = 20;
    private static final int PAGE = 4_096;
    private static final int BULK = 8 << 20;

    record Speed(long syncNs, long bytesPerSecond) {
    }

    /** Returns the first number after a line prefix in a file under {@code /proc}, or -1 if there is none. */
    long kernel(final String file, final String line) {
        final Matcher number = Pattern.compile("(?m)^" + line + "\\s*(\\d+)")
            .matcher(String.join("\n", Platform.lines(Platform.proc(file))));
        return number.find() ? Long.parseLong(number.group(1)) : -1;
    }

    long freeBytes(final Path directory) {
        return directory.toFile().getUsableSpace();
    }

    long wallNs() {
        return SystemEpochNanoClock.INSTANCE.nanoTime();
    }

    List<String> missingFlags() {
        return JvmFlags.missing();
    }

    boolean hasCompiler() {
        return JavaRuntime.hasCompiler();
    }

    /** Measures fsync latency and write throughput with a temporary file. */
    Speed speed(final Path directory) throws IOException {
        try (FileChannel file = FileChannel.open(Files.createTempFile(directory, "doctor", ".tmp"),
            StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
            final long[] syncsNs = new long[SYNCS];
            for (int i = 0; i < SYNCS; i++) {
                syncsNs[i] = syncedNs(file, PAGE);
            }
            Arrays.sort(syncsNs);
            return new Speed(syncsNs[SYNCS / 2], BULK * TimeUnit.SECONDS.toNanos(1) / syncedNs(file, BULK));
        }
    }

    private static long syncedNs(final FileChannel file, final int length) throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocate(length);
        final long startNs = System.nanoTime();
        while (bytes.hasRemaining()) {
            file.write(bytes);
        }
        file.force(false);
        return Math.max(1, System.nanoTime() - startNs);
    }
}
