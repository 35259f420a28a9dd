package io.everbook.embedded;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Internal;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.MatchingEngine;
import io.everbook.engine.policy.PolicyRegister;
import io.everbook.files.AtomicFiles;
import io.everbook.logging.Log;
import io.everbook.protocol.PolicyKind;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Stores the engine's initial settings in the exchange's directory, so that a restart with other settings is detected.
 * They include the initial logic version, which for a new exchange is the newest.
 *
 * @hidden
 */
@Internal
public final class EngineFile {
    /** The file's name. */
    public static final String NAME = "engine.config";

    /** Later policies have a file of their own, because their list grows while the settings never change. */
    private static final String LATER_NAME = "engine.policies";
    private static final Pattern LOGIC_VERSION = Pattern.compile("(?m)^logicVersion=(\\d{1,9})$");
    private static final Pattern MODE = Pattern.compile("(?m)^amongSites=(\\d)$");
    /** A site writes one of these before it can take a record. Releases differ in which comes first. */
    private static final List<String> SITE_FILES = List.of("history", "original.anchor", "cluster/recording.log");

    private EngineFile() {
    }

    /**
     * Compares the settings with the stored ones, or stores them if there are none.
     *
     * @param config the exchange's configuration.
     * @param lastSequence the journal's last sequence.
     * @return the settings, with the logic version at which the exchange began.
     */
    static EngineConfig keep(final EmbeddedConfig config, final long lastSequence) {
        config.engine().requirePolicies();
        final Path file = config.directory().resolve(NAME);
        if (isOfSite(config.directory())) {
            throw new EverbookException(config.directory() + " is the directory of a site, and an embedded exchange"
                + " would add records that the other sites lack. Start it as a site: set cluster.members and the"
                + " site's other keys, and use Site.launch or 'everbook site'");
        }
        try {
            if (!Files.exists(file)) {
                final boolean isChosen = config.engine().isAmongSites() && config.engine().logicVersion() > 1;
                final EngineConfig engine = lastSequence == 0 && !isChosen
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
     * Tells whether a directory belongs to a site. A release that was started as a site on an embedded exchange has
     * left some of a site's files there, but not its settings.
     *
     * @param directory a data directory, which need not exist.
     * @return false for an embedded exchange, and for a directory that no site has used yet.
     */
    public static boolean isOfSite(final Path directory) {
        final Path file = directory.resolve(NAME);
        return Files.isRegularFile(directory.resolve("generation"))
            || SITE_FILES.stream().map(directory::resolve).anyMatch(Files::isRegularFile)
            && (Files.notExists(file) || MODE.matcher(text(file)).find());
    }

    /**
     * Returns the settings with which a journal can be replayed.
     *
     * @param given the caller's settings.
     * @param snapshots the snapshot directory, next to which an embedded exchange stores its settings.
     */
    static EngineConfig begun(final EngineConfig given, final Path snapshots) {
        final Path file = snapshots.toAbsolutePath().resolveSibling(NAME);
        return Files.exists(file) ? begunBy(given, text(file)) : given;
    }

    private static String text(final Path file) {
        try {
            return Files.readString(file);
        } catch (final IOException e) {
            throw new EverbookException("cannot read " + file + ": " + e, e);
        }
    }

    /** Released gateways accept any mode above 0, but no further key. */
    private static String text(final EngineConfig engine) {
        return engine.canonical() + (!engine.isAmongSites() ? ""
            : engine.beginsStandalone() ? "amongSites=2\n" : "amongSites=1\n");
    }

    /**
     * Records the settings and later policies of a running engine, for the tools that replay its journal. A failure is
     * only logged, because the engine does not depend on it.
     *
     * @param directory of the exchange or the site.
     * @param engine    its configuration.
     */
    public static void record(final Path directory, final EngineConfig engine) {
        final String later = laterPolicies(engine);
        try {
            replace(directory.resolve(NAME), text(engine));
            if (!later.isEmpty()) {
                replace(directory.resolve(LATER_NAME), later);
            }
        } catch (final IOException e) {
            Log.of(EngineFile.class).warn("cannot record the engine's settings in " + directory
                + ", so the journal tools need --config: " + e);
        }
    }

    /**
     * Writes the settings and the names of later policies, as {@link EngineConfig#ofCanonical} reads them.
     *
     * @param engine the configuration.
     * @return one setting per line.
     */
    public static String allSettings(final EngineConfig engine) {
        return text(engine) + laterPolicies(engine);
    }

    private static String laterPolicies(final EngineConfig engine) {
        return Stream.of(PolicyKind.RISK, PolicyKind.FEES, PolicyKind.ALLOCATION, PolicyKind.EXTENSION)
            .filter(kind -> !engine.laterPolicies(kind).isEmpty())
            .map(kind -> PolicyRegister.laterKey(kind) + '=' + String.join(",", engine.laterPolicies(kind)) + '\n')
            .collect(Collectors.joining());
    }

    private static void replace(final Path file, final String text) throws IOException {
        final byte[] bytes = text.getBytes(UTF_8);
        if (Files.notExists(file) || !Arrays.equals(Files.readAllBytes(file), bytes)) {
            final Path draft = Files.write(file.resolveSibling(file.getFileName() + ".new"), bytes,
                StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.DSYNC);
            AtomicFiles.rename(draft, file);
        }
    }

    /**
     * {@return the recorded settings; unless the file lists later policies, with those recorded alongside it}
     *
     * @param file an {@code engine.config}.
     */
    public static EngineConfig read(final Path file) {
        final Path later = file.resolveSibling(LATER_NAME);
        try {
            final String text = Files.readString(file);
            final boolean isComplete =
                Files.notExists(later) || text.lines().anyMatch(PolicyRegister::isLaterKey);
            return EngineConfig.ofCanonical(isComplete ? text : text + '\n' + Files.readString(later));
        } catch (final IOException e) {
            throw new EverbookException("cannot read " + file + ": " + e, e);
        }
    }

    private static EngineConfig begunBy(final EngineConfig given, final String kept) {
        final Matcher version = LOGIC_VERSION.matcher(kept);
        final EngineConfig engine = given.beginningWith(version.find() ? Integer.parseInt(version.group(1)) : 1);
        final Matcher mode = MODE.matcher(kept);
        if (!mode.find()) {
            return engine.standalone();
        }
        return mode.group(1).equals("2") ? engine.amongSitesAfterStandalone() : engine.standalone().amongSites();
    }

    private static EngineConfig compare(final EmbeddedConfig config, final Path file, final String kept) {
        final EngineConfig begun = begunBy(config.engine(), kept);
        // A caller that asks for the rules of sites needs keys, which a standalone exchange cannot store.
        final EngineConfig engine = config.engine().isAmongSites() ? begun.amongSites() : begun;
        if (!kept.equals(text(engine))) {
            throw new EverbookException("the engine's settings differ from those with which the exchange in "
                + config.directory() + " was created; configured:\n" + text(engine) + file + " holds:\n" + kept
                + "Restore the original settings. To increase a limit, submit the command RaiseLimits.");
        }
        return engine;
    }
}
