package io.everbook.testkit.demo;

import io.everbook.cli.support.ExitCode;
import io.everbook.client.BrokenClients;
import picocli.CommandLine;

import java.util.Arrays;

/**
 * The demo with a part broken on purpose, for {@code demo --break}.
 */
public final class BrokenDemo {
    private BrokenDemo() {
    }

    /**
     * Runs it and ends the process with its exit code.
     *
     * @param args what is broken, then the launcher's arguments.
     */
    public static void main(final String[] args) {
        try {
            BrokenClients.patches().install();
            final DemoCommand demo = new DemoCommand(BrokenParts.of(args[0]));
            System.exit(new CommandLine(demo).execute(Arrays.stream(args).skip(2).toArray(String[]::new)));
        } catch (final IllegalArgumentException | LinkageError e) {
            System.err.println(e.getMessage());
            System.exit(ExitCode.NOT_ABLE);
        }
    }
}
