package io.everbook.cli;

import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.PrintWriter;
import java.io.StringWriter;

import static org.assertj.core.api.Assertions.assertThat;

class EverbookTest {
    @Test
    void shouldReadTheOptionsOfTheNamedCommandAlone() {
        assertThat(Everbook.commandLineFor("status", "--help").getSubcommands()).containsOnlyKeys("status");
        assertThat(run("status", "--help")).contains("everbook status", "--config").endsWith("exit 0");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldKnowEveryCommandWhereNoneIsNamed() {
        assertThat(run("--help")).contains("promote", "switchover").endsWith("exit 0");
        assertThat(run("promot")).contains("Did you mean", "promote").endsWith("exit 2");
        assertThat(run()).contains("Missing command.", "promote").endsWith("exit 2");
    }

    @Test
    void shouldShareNoClassesButThoseOfOneJar() {
        assertThat(run("classes")).contains("the class path is not one jar").endsWith("exit 2");
    }

    @Test
    void shouldRequireTheIdsOfNewSessions() {
        assertThat(run("participants", "session", "7")).contains("Missing required parameter: 'SESSION'")
            .endsWith("exit 2");
    }

    @Test
    void shouldCompleteOtherCommandsAndTheirOptions() {
        assertThat(run("completion")).contains("complete -F", "kill-switch", "--depth").endsWith("exit 0");
    }

    private static String run(final String... args) {
        final StringWriter text = new StringWriter();
        final PrintWriter writer = new PrintWriter(text, true);
        final int exitCode = Everbook.commandLineFor(args).setOut(writer).setErr(writer).execute(args);
        return text + "exit " + exitCode;
    }
}
