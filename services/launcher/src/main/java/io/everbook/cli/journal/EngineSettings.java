package io.everbook.cli.journal;

import io.everbook.api.EverbookException;
import io.everbook.embedded.EngineFile;
import io.everbook.embedded.EngineStart;
import io.everbook.engine.EngineConfig;
import io.everbook.site.SiteConfig;
import picocli.CommandLine.Option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * A mixin that locates the engine settings and snapshots needed to replay a journal. By default it looks next to the
 * journal directory, where an exchange stores them.
 */
final class EngineSettings {
    private static final String DEFAULTS = "defaults";
    private static final String SITE_KEY = "site.";

    @Option(names = "--config", paramLabel = "FILE",
        description = "Source of the engine settings: a site's configuration file or an engine.config (default:"
            + " engine.config next to the journal directory, otherwise the engine's defaults).")
    private Path config;

    @Option(names = "--snapshots", paramLabel = "DIR",
        description = "Snapshot directory (default: 'snapshots' next to the journal directory).")
    private Path snapshots;

    private SiteConfig site;
    private String source = DEFAULTS;

    /** Loads the settings and returns the starting points for a replay of the journal. */
    EngineStart start(final Path journal) {
        return new EngineStart(engine(journal), snapshots(journal));
    }

    private EngineConfig engine(final Path journal) {
        final Path beside = journal.toAbsolutePath().resolveSibling(EngineFile.NAME);
        if (config != null) {
            final EngineConfig given = read(config);
            if (Files.exists(beside)) {
                requireSamePolicies(given, beside);
            }
            return given;
        }
        return Files.exists(beside) ? read(beside) : EngineConfig.defaults().amongSites();
    }

    private void requireSamePolicies(final EngineConfig given, final Path recorded) {
        final List<String> expected = policies(EngineFile.read(recorded));
        if (!expected.equals(policies(given))) {
            throw new EverbookException("the journal began with the policies " + expected + ", according to " + recorded
                + ", but " + config + " names " + policies(given) + "; configure the same policies, or omit --config");
        }
    }

    private static List<String> policies(final EngineConfig engine) {
        return engine.canonical().lines().filter(line -> line.matches("(risk|fees|allocation)=.*"))
            .map(line -> "engine." + line).toList();
    }

    boolean areGuessed() {
        return source.equals(DEFAULTS);
    }

    /** A replay that differs under guessed settings proves nothing about the journal. */
    void requireKnown(final long sequence) {
        if (areGuessed()) {
            throw new EverbookException("cannot check sequence " + sequence + ": its checksum is right, but the"
                + " default settings do not reproduce it, and no " + EngineFile.NAME + " is alongside the journal."
                + " Pass --config with the file that has the exchange's engine settings and policies");
        }
    }

    private EngineConfig read(final Path file) {
        source = file.toString();
        try {
            final String text = Files.readString(file);
            if (text.lines().noneMatch(line -> line.strip().startsWith(SITE_KEY))) {
                return EngineFile.read(file);
            }
        } catch (final IOException e) {
            throw new EverbookException("cannot read " + file + ": " + e, e);
        }
        site = SiteConfig.load(file);
        return site.engine();
    }

    /** Returns the snapshot directory, which may not exist. */
    Path snapshots(final Path journal) {
        return snapshots == null ? journal.toAbsolutePath().resolveSibling("snapshots") : snapshots;
    }

    /** Returns the quarantined sequences if a site's configuration was given. Call {@link #start} first. */
    LongPredicate skipped() {
        return site == null ? sequence -> false : site.quarantine()::contains;
    }

    /** Returns the path from which the settings were read, or {@code defaults}. */
    String source() {
        return source;
    }
}
