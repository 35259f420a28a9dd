package io.everbook.cli.rehearsal;

import io.everbook.cli.MoreCommands;
import io.everbook.cli.bench.BenchCommand;
import io.everbook.cli.demo.DemoCommand;
import io.everbook.cli.doors.ServeCommand;
import io.everbook.cli.replay.ReplayCommand;
import io.everbook.cli.verify.PlanCommand;
import io.everbook.cli.verify.VerifyCommand;

import java.util.Collection;
import java.util.List;

/**
 * What the launcher has beside the operators' commands when it is built here.
 */
public final class RehearsalCommands implements MoreCommands {
    /**
     * Creates the list.
     */
    public RehearsalCommands() {
    }

    @Override
    public Collection<Class<?>> classes() {
        return List.of(
            BenchCommand.class, DemoCommand.class, PlanCommand.class, ReplayCommand.class, ServeCommand.class,
            VerifyCommand.class);
    }
}
