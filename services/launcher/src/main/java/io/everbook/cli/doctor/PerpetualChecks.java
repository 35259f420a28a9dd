package io.everbook.cli.doctor;

import io.everbook.embedded.EngineStart;
import io.everbook.embedded.JournalReplay;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.perpetuals.MarketStatus;
import io.everbook.perpetuals.Perpetuals;
import io.everbook.perpetuals.PerpetualsView;
import io.everbook.protocol.NameKind;
import io.everbook.protocol.PolicyKind;
import io.everbook.site.PeerStatus;
import io.everbook.site.Quarantine;
import io.everbook.site.SiteConfig;
import io.everbook.site.state.ExtensionMetrics;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/**
 * Finds perpetuals whose settings are an unsafe combination. It replays the site's journal from the newest snapshot,
 * so it needs neither an operator's key nor a running site.
 */
final class PerpetualChecks {
    private static final String CHECK = "perpetual";

    private final SiteConfig site;
    private final Path journal;
    private final Findings findings;

    PerpetualChecks(final SiteConfig site, final Findings findings) {
        this.site = site;
        this.findings = findings;
        journal = site.directory().resolve("journal");
    }

    /** A replay is expensive, so an exchange without extensions is spared it. */
    void run(final Collection<PeerStatus> running) {
        final boolean mayHavePerpetuals = !site.engine().laterPolicies(PolicyKind.EXTENSION).isEmpty()
            || running.stream().anyMatch(peer -> ExtensionMetrics.decode(peer.figures()).containsKey(Perpetuals.ID));
        if (!mayHavePerpetuals || !Files.isDirectory(journal)) {
            return;
        }
        try {
            check(replay());
        } catch (final RuntimeException | OutOfMemoryError ex) {
            findings.wrong(CHECK, "cannot read the settings of perpetuals: " + ex,
                "give doctor the site's heap size in EVERBOOK_JAVA_OPTS, or run: everbook journal verify " + journal);
        }
    }

    private MatchingEngine replay() {
        try (JournalReader reader = JournalReader.open(journal)) {
            final long last = reader.lastSequence();
            final MatchingEngine engine =
                new EngineStart(site.engine(), site.directory().resolve("snapshots")).latest(reader, last);
            final JournalReplay replay = new JournalReplay(engine, reader, Quarantine.load(site.directory())::contains);
            final RecordView record = new RecordView();
            boolean hasMore = true;
            while (hasMore && engine.sequence() < last) {
                hasMore = replay.next(record);
            }
            return engine;
        }
    }

    private void check(final MatchingEngine engine) {
        final PerpetualsView view = Perpetuals.view(engine.extensions().find(Perpetuals.ID));
        final List<MarketStatus> markets = view == null ? List.of()
            : view.markets().stream().filter(market -> market.settlementPrice() == 0).toList();
        boolean areSafe = true;
        for (final MarketStatus market : markets) {
            final String name = Objects.requireNonNullElse(
                engine.venue().name(NameKind.INSTRUMENT, market.instrument()), "instrument " + market.instrument());
            for (final String unsafe : market.settings().unsafeCombinations()) {
                areSafe = false;
                final String[] causeAndRemedy = unsafe.split("; ", 2);
                findings.wrong(CHECK, name + ": " + causeAndRemedy[0], causeAndRemedy[causeAndRemedy.length - 1]
                    + " in the section 'perpetual' of the venue file, and run: everbook venue apply FILE");
            }
        }
        if (areSafe && !markets.isEmpty()) {
            findings.add(CHECK, true, "the settings of all perpetuals are safe", null);
        }
    }
}
