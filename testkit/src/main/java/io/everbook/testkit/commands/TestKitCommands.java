package io.everbook.testkit.commands;

import io.everbook.cli.MoreCommands;
import io.everbook.testkit.bench.BenchCommand;
import io.everbook.testkit.demo.DemoCommand;
import io.everbook.testkit.replay.ReplayCommand;
import io.everbook.testkit.verify.PlanCommand;
import io.everbook.testkit.verify.VerifyCommand;

import java.util.Collection;
import java.util.List;

/** Adds the test kit's commands to the launcher when the test kit is on the class path. */
public final class TestKitCommands implements MoreCommands {
    /** Creates the list. */
    public TestKitCommands() {
    }

    @Override
    public Collection<Class<?>> classes() {
        return List.of(
            BenchCommand.class, DemoCommand.class, PlanCommand.class, ReplayCommand.class, VerifyCommand.class);
    }
}
