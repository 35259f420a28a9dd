package io.everbook.cli;

import java.io.PrintWriter;
import java.io.StringWriter;

/**
 * Runs the launcher's commands in the test's process.
 */
public final class Commands {
    private Commands() {
    }

    /**
     * Runs a command.
     *
     * @param words the arguments, separated by spaces.
     * @return all output, followed by the exit code.
     */
    public static String run(final String words) {
        final StringWriter text = new StringWriter();
        final int exitCode = Everbook.commandLineFor(words.split(" "))
            .setOut(new PrintWriter(text)).setErr(new PrintWriter(text)).execute(words.split(" "));
        return text + "exit " + exitCode;
    }
}
