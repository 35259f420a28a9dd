package io.everbook.testkit.verify.journal;

import io.everbook.cli.support.SystemCommand;
import io.everbook.testkit.process.BuildOutput;
import io.everbook.testkit.process.JavaCommand;

import java.util.ArrayList;
import java.util.List;

/** Builds the command lines of {@link CrashedExchange} processes. */
final class ChildCommand {
    private static final String UNFORCED_MAIN = "io.everbook.testkit.verify.journal.UnforcedExchange";
    private static final List<String> OWN_PIDS = List.of("unshare", "--pid", "--fork", "--kill-child", "--mount-proc");

    private ChildCommand() {
    }

    static List<String> of(final ChildSettings settings) {
        return java().of(CrashedExchange.class.getName(), settings.words());
    }

    /** Runs the child with process id 1 where possible, as in a container. */
    static List<String> ofSamePid(final ChildSettings settings) {
        final List<String> command = new ArrayList<>();
        if (SystemCommand.isRoot() && SystemCommand.exists(OWN_PIDS.get(0))) {
            command.addAll(OWN_PIDS);
        }
        command.addAll(of(settings));
        return command;
    }

    /** Runs a child whose journal never calls fsync. Its main class exists only in the test classes. */
    static List<String> unforced(final ChildSettings settings) {
        return unforcedJava().of(UNFORCED_MAIN, settings.words());
    }

    private static JavaCommand unforcedJava() {
        try {
            Class.forName(UNFORCED_MAIN, false, ChildCommand.class.getClassLoader());
            return java();
        } catch (final ClassNotFoundException e) {
            return BuildOutput.REPLICATION.addTo(java());
        }
    }

    private static JavaCommand java() {
        return new JavaCommand().flag("-Xmx256m").flag("-XX:+UseSerialGC").flag("-XX:TieredStopAtLevel=1");
    }
}
