package io.everbook.embedded;

import io.everbook.api.EverbookException;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the engine's settings in an exchange's directory, where they stay what they were when it began. The rules that
 * it began with are among them: a new one begins with the newest.
 */
final class EngineFile {
    private static final String NAME = "engine.config";
    private static final Pattern LOGIC_VERSION = Pattern.compile("(?m)^logicVersion=(\\d{1,9})$");

    private EngineFile() {
    }

    /**
     * Compares the settings with those kept, or keeps them.
     *
     * @param config       of the exchange.
     * @param lastSequence of its journal.
     * @return the settings, with the rules that the exchange began with.
     */
    static EngineConfig keep(final EmbeddedConfig config, final long lastSequence) {
        final Path file = config.directory().resolve(NAME);
        try {
            if (!Files.exists(file)) {
                final EngineConfig engine = lastSequence == 0 && !config.engine().isAmongSites()
                    ? config.engine().beginningWith(MatchingEngine.LOGIC_VERSION) : config.engine();
                Files.writeString(file, text(engine), StandardOpenOption.CREATE, StandardOpenOption.DSYNC);
                return engine;
            }
            return compare(config, file, Files.readString(file));
        } catch (final IOException e) {
            throw new EverbookException("cannot read or write " + file + ": " + e, e);
        }
    }

    /**
     * The settings with which an exchange's journal can be computed anew.
     *
     * @param given     by whoever does it.
     * @param snapshots its directory; beside it the exchange keeps its settings, and a site doesn't.
     */
    static EngineConfig begun(final EngineConfig given, final Path snapshots) {
        final Path file = snapshots.toAbsolutePath().resolveSibling(NAME);
        try {
            return Files.exists(file) ? begunBy(given, Files.readString(file)) : given;
        } catch (final IOException e) {
            throw new EverbookException("cannot read " + file + ": " + e, e);
        }
    }

    /** One with the rules of sites begins as they do, so that they can go on from its journal. */
    private static String text(final EngineConfig engine) {
        return engine.canonical() + (engine.isAmongSites() ? "amongSites=1\n" : "");
    }

    private static EngineConfig begunBy(final EngineConfig given, final String kept) {
        final Matcher version = LOGIC_VERSION.matcher(kept);
        return given.beginningWith(version.find() ? Integer.parseInt(version.group(1)) : 1);
    }

    private static EngineConfig compare(final EmbeddedConfig config, final Path file, final String kept) {
        final EngineConfig engine = begunBy(config.engine(), kept);
        if (!kept.equals(text(engine))) {
            throw new EverbookException("the engine's settings are not those that the exchange in "
                + config.directory() + " began with; wanted:\n" + text(engine) + file + " holds:\n" + kept
                + "Limits grow by the command RaiseLimits, and these settings stay.");
        }
        return engine;
    }
}
