package io.everbook;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The launcher, in a tree of its own where a script stands for Maven and one for Java: it is about when to build alone.
 */
class LauncherTest {
    private static final Path LAUNCHER = Path.of(System.getProperty("everbook.root"), "everbook");
    private static final String MAVEN = "#!/bin/sh\nmkdir -p replication/target\n: > replication/target/everbook.jar\n";
    private static final String JAVA = "#!/bin/sh\necho '    java.specification.version = 17'\n";
    private static final String BUILDS = "building";

    @TempDir
    private Path root;

    @BeforeEach
    void plant() throws IOException {
        script("everbook", Files.readString(LAUNCHER));
        script("bin/mvn", MAVEN);
        script("bin/java", JAVA);
        Files.createDirectories(root.resolve(".mvn"));
        Files.writeString(root.resolve("pom.xml"), "");
        Files.createDirectories(root.resolve("replication"));
        Files.writeString(root.resolve("replication/pom.xml"), "");
        for (final String module : List.of("api", "matching-engine", "replication/client", "replication/site",
            "perpetuals", "replication/history", "replication/launcher", "replication/testkit", "jmh")) {
            Files.createDirectories(root.resolve(module).resolve("src/main"));
            Files.writeString(root.resolve(module).resolve("pom.xml"), "");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"api", "perpetuals", "replication/history"})
    void shouldBuildOnceAndAgainWhenASourceChanges(final String module) throws IOException, InterruptedException {
        assertThat(run()).contains(BUILDS);
        assertThat(run()).doesNotContain(BUILDS);

        final Path source = Files.writeString(root.resolve(module + "/src/main/Order.java"), "");
        Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(1)));

        assertThat(run()).contains(BUILDS);
    }

    private String run() throws IOException, InterruptedException {
        final ProcessBuilder launcher = new ProcessBuilder(root.resolve("everbook").toString(), "demo")
            .redirectErrorStream(true);
        launcher.environment().put("PATH", root.resolve("bin") + ":" + System.getenv("PATH"));
        launcher.environment().remove("JAVA_HOME");
        final Process process = launcher.start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private void script(final String name, final String text) throws IOException {
        final Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
