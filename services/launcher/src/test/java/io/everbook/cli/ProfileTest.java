package io.everbook.cli;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;

class ProfileTest {
    @TempDir
    private Path home;
    private Path file;
    private final Map<String, String> environment = new HashMap<>();

    @BeforeEach
    void write() throws IOException {
        environment.put("HOME", home.toString());
        file = Files.createDirectories(home.resolve(".config/everbook")).resolve("profile");
        Files.writeString(file, "\uFEFFconfig = a.properties \r\ncredentials-file=~/me.key\r\nas-session=4\r\n");
    }

    @Test
    void shouldSupplyOldAndNewCommands() {
        for (final String words : List.of("halt X", "show book X", "participants add 7", "switchover",
            "promote --members a,b")) {
            assertThat(value(words, "--config")).isEqualTo(file.resolveSibling("a.properties"));
            assertThat(value(words, "--credentials-file")).isEqualTo(home.resolve("me.key"));
            assertThat(value(words, "--as-session")).isEqualTo(4);
        }
    }

    @Test
    void shouldGiveWayToOptionsAndVariables() {
        assertThat(value("halt X --as-session 5", "--as-session")).isEqualTo(5);
        assertThat(value("halt X --config other", "--credentials-file")).isNull();
        assertThat(value("show book X --members other", "--config")).isNull();
        environment.put("EVERBOOK_CREDENTIALS", "1:secret");
        assertThat(value("halt X", "--credentials-file")).isNull();
        environment.put("EVERBOOK_PROFILE", "");
        assertThat(value("halt X", "--config")).isNull();
    }

    @Test
    void shouldNotReachOptionsWithAnotherMeaning() throws IOException {
        for (final String words : List.of("site", "gateway", "readers", "quarantine")) {
            assertThat(run(words)).contains("Missing required option", "'--config=FILE'");
        }
        Files.writeString(file, "members=a=0@127.0.0.1:9000");
        assertThat(value("status", "--members")).isEqualTo("a=0@127.0.0.1:9000");
        assertThat(value("init --site a", "--members")).isNull();
    }

    @Test
    void shouldNameTheFaultOfAProfileAndStillShowHelp() throws IOException {
        Files.writeString(file, "session=4");

        for (final String words : List.of("halt X", "doctor")) {
            assertThat(run(words)).contains(file + " has the unknown key 'session'").doesNotContain("Usage")
                .endsWith("exit 2");
        }
        assertThat(run("halt --help")).contains("Usage").endsWith("exit 0");
    }

    private Object value(final String words, final String option) {
        final List<CommandLine> commands = parser(words).parseArgs(words.split(" ")).asCommandLineList();
        return commands.get(commands.size() - 1).getCommandSpec().findOption(option).getValue();
    }

    private String run(final String words) {
        final StringWriter text = new StringWriter();
        final int exitCode =
            parser(words).setOut(new PrintWriter(text)).setErr(new PrintWriter(text)).execute(words.split(" "));
        return text + "exit " + exitCode;
    }

    private CommandLine parser(final String words) {
        return new Profile(environment, home.resolve("none")).applyTo(Everbook.commandLineFor(words.split(" ")));
    }
}
