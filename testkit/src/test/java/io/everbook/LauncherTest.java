package io.everbook;

import io.everbook.testing.Suite;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
 * The launchers, in a tree of their own where scripts stand for Maven and Java. The tools reject what only GNU has.
 */
class LauncherTest {
    private static final Path SOURCES = Path.of(System.getProperty("everbook.root"));
    private static final String MAVEN = """
        #!/bin/sh
        echo "$*" > maven-arguments
        echo '[INFO] Building Everbook API 0.2.0             [2/9]'
        echo '[INFO] Building jar: api.jar'
        [ ! -f broken ] || { echo '[ERROR] Order.java: cannot find symbol'; exit 1; }
        case $* in *skipTests*) mkdir -p testkit/target/test-classes/io ;; esac
        : > replication/target/everbook.jar
        """;
    private static final String JAVA = "#!/bin/sh\necho '    java.specification.version = 17'\necho \"$*\"\n";
    private static final String BSD_TOOL = """
        #!/bin/sh
        case " $* " in *" -f "* | *" -quit "* | *" --"[a-z]*" "* | *\\[SsWwb+]*) echo "GNU only: $*" >&2; exit 1 ;; esac
        PATH=${PATH#*:} exec "${0##*/}" "$@"
        """;
    private static final String BUILDS = "building";

    @TempDir
    private Path root;

    @BeforeEach
    void plant() throws IOException {
        root = root.toRealPath();
        for (final String launcher : List.of("everbook", "examples/run", "distribution/bin/everbook")) {
            script(launcher, Files.readString(SOURCES.resolve(launcher)));
        }
        for (final String tool : List.of("readlink", "sed", "find", "date", "touch")) {
            script("bin/" + tool, BSD_TOOL);
        }
        script("bin/javac", "#!/bin/sh\n");
        script("bin/mvn", MAVEN);
        script("bin/java", JAVA);
        Files.createDirectories(root.resolve(".mvn"));
        Files.writeString(root.resolve("pom.xml"), "<jvm.opens>a/b c/d</jvm.opens>\n");
        Files.createDirectories(root.resolve("replication"));
        Files.writeString(root.resolve("replication/pom.xml"), "");
        for (final String module : List.of("api", "matching-engine", "replication/client", "replication/site",
            "perpetuals", "services/history", "services/launcher", "testkit", "jmh")) {
            Files.createDirectories(root.resolve(module).resolve("src/main"));
            Files.writeString(root.resolve(module).resolve("pom.xml"), "");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"api", "perpetuals", "services/history"})
    @Tag(Suite.MEDIUM)
    void shouldBuildOnceAndAgainWhenASourceChanges(final String module) throws IOException, InterruptedException {
        assertThat(run()).contains(BUILDS);
        assertThat(run()).doesNotContain(BUILDS);

        final Path source = Files.writeString(root.resolve(module + "/src/main/Order.java"), "");
        Files.setLastModifiedTime(source, FileTime.from(Instant.now().plusSeconds(1)));

        assertThat(run()).contains(BUILDS);
    }

    @Test
    void shouldShowEachModuleWithTheElapsedTime() throws IOException, InterruptedException {
        assertThat(run()).containsPattern("everbook: \\d+:\\d\\d \\[2/9] Everbook API\n").doesNotContain("api.jar");
    }

    @Test
    void shouldShowTheErrorsOfAFailedBuild() throws IOException, InterruptedException {
        Files.createFile(root.resolve("broken"));

        assertThat(run(2, "everbook")).contains("[ERROR] Order.java: cannot find symbol", "the build failed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"verify --engine", "demo --json --break dedupe", "demo --break=fill"})
    @Tag(Suite.MEDIUM)
    void shouldCompileTestClassesOnlyForACommandThatNeedsThem(final String command)
        throws IOException, InterruptedException {
        Files.createDirectories(root.resolve("testkit/target/test-classes/io"));
        run();
        assertThat(root.resolve("maven-arguments")).content().contains("-Dmaven.test.skip=true");

        assertThat(run(0, "everbook " + command)).contains(BUILDS);
        assertThat(root.resolve("maven-arguments")).content().doesNotContain("maven.test.skip");
        assertThat(run(0, "everbook " + command)).doesNotContain(BUILDS);
    }

    @ParameterizedTest
    @CsvSource({
        "everbook, -jar ROOT/replication/target/everbook.jar First",
        "distribution/bin/everbook, -jar ROOT/distribution/lib/everbook.jar First",
        "examples/run, --add-opens=a/b=ALL-UNNAMED --add-opens=c/d=ALL-UNNAMED -cp ROOT/replication/target/"})
    void shouldStartJavaThroughSymbolicLinks(final String launcher, final String arguments)
        throws IOException, InterruptedException {
        script("distribution/lib/everbook.jar", "");
        script("examples/src/main/java/io/everbook/examples/First.java", "");
        final Path relative = Files.createSymbolicLink(root.resolve("bin/relative"), Path.of("..", launcher));
        Files.createSymbolicLink(root.resolve("api/absolute"), relative);

        assertThat(run(0, "api/absolute First")).contains(arguments.replace("ROOT", root.toString()));
    }

    private String run() throws IOException, InterruptedException {
        return run(0, "everbook demo");
    }

    private String run(final int exitCode, final String command) throws IOException, InterruptedException {
        final String[] words = command.split(" ");
        words[0] = root.resolve(words[0]).toString();
        final ProcessBuilder launcher = new ProcessBuilder(words).redirectErrorStream(true);
        launcher.environment().put("PATH", root.resolve("bin") + ":" + System.getenv("PATH"));
        launcher.environment().remove("JAVA_HOME");
        final Process process = launcher.start();
        final String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
        assertThat(output).doesNotContain("GNU only");
        return output;
    }

    private void script(final String name, final String text) throws IOException {
        final Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
