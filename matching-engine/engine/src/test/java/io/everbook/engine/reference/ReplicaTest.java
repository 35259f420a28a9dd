package io.everbook.engine.reference;

import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One log into replicas that have little in common: other compilers, collectors, places and times of the day, another
 * JDK where one is installed beside this, and snapshots at other moments. Their full hashes are the same.
 */
@Tag(Suite.SLOW)
class ReplicaTest {
    private static final int COMMANDS = 20_000;
    private static final List<List<String>> MACHINES = List.of(
        List.of("-XX:+UseSerialGC"),
        List.of("-Xint", "-XX:+UseParallelGC"),
        List.of("-XX:TieredStopAtLevel=1", "-XX:+UseG1GC", "-Duser.timezone=Asia/Tokyo"),
        List.of("-XX:-TieredCompilation", "-XX:+UseZGC", "-Duser.language=tr", "-Duser.country=TR",
            "-Dfile.encoding=ISO-8859-9"));

    private final long seed = Suite.seed();

    @TempDir
    private Path directory;

    @Test
    void shouldComeToTheSameHashesOnEveryMachine() throws IOException, InterruptedException {
        final Path log = directory.resolve("log");
        RecordedLog.write(log, seed, COMMANDS);
        final Map<String, List<String>> hashes = new LinkedHashMap<>();
        int replica = 0;
        for (final Path java : javas()) {
            for (final List<String> flags : MACHINES) {
                hashes.put(java + " " + flags, play(java, flags, log, seed + ++replica));
            }
        }
        System.out.println("seed " + seed + ", replicas " + hashes.keySet());
        final List<String> first = hashes.values().iterator().next();
        assertThat(first).hasSize(COMMANDS / 1_000);
        assertThat(hashes).allSatisfy((machine, told) -> assertThat(told).as(machine).isEqualTo(first));
    }

    private static List<String> play(
        final Path java, final List<String> flags, final Path log, final long restores)
        throws IOException, InterruptedException {
        final List<String> command = new ArrayList<>(List.of(java.toString()));
        command.addAll(flags);
        command.addAll(List.of("--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED", "-cp",
            System.getProperty("java.class.path"), RecordedLog.class.getName(), log.toString(),
            Long.toString(restores)));
        final Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        final String told = new String(process.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        assertThat(process.waitFor()).as(flags.toString()).isZero();
        return told.lines().toList();
    }

    /** This JDK's, and that of the newest other version that lies beside it. */
    private static List<Path> javas() throws IOException {
        final Path home = Path.of(System.getProperty("java.home")).toRealPath();
        try (Stream<Path> beside = Files.list(home.getParent())) {
            final Stream<Path> others = beside.filter(other -> !Files.isSymbolicLink(other) && !other.equals(home))
                .filter(other -> Files.isExecutable(other.resolve("bin/javac")))
                .sorted().limit(1);
            return Stream.concat(Stream.of(home), others).map(each -> each.resolve("bin/java")).toList();
        }
    }
}
