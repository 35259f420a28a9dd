package io.everbook.testkit.verify.fault;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;

/**
 * Restarts a follower with a configuration that conflicts with the other sites. The follower must refuse to run and
 * name the key that differs. Its configuration is restored when the fault ends.
 */
final class ConfigurationFault extends RefusalFault {
    private static final String KEY = "engine.maxOrders";
    private String own;

    private ConfigurationFault(final SplittableRandom random) {
        super(random);
    }

    static Fault of(final SplittableRandom random) {
        return new ConfigurationFault(random);
    }

    @Override
    void spoil(final FaultTargets targets) {
        final Path file = targets.workspace().configuration(victim().name());
        try {
            own = Files.readString(file);
            Files.writeString(file, own + KEY + "=65536\n");
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot change " + file, e);
        }
    }

    @Override
    public void lift(final FaultTargets targets) {
        if (victim().state().ready()) {
            complain(" joined although its " + KEY + " differs from the other sites");
        }
        if (victim().isAlive()) {
            complain(" is still running although its " + KEY + " differs from the other sites");
        }
        try {
            Files.writeString(targets.workspace().configuration(victim().name()), own);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot restore the configuration of " + victim().name(), e);
        }
        targets.start(victim());
    }
}
