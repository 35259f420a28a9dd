package io.everbook.cli.backup;

import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.engine.EngineConfig;
import io.everbook.protocol.SafeReachedDecoder;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteStatuses;
import io.everbook.site.generation.Origin;

import java.util.List;
import java.util.concurrent.TimeUnit;

/** The conditions of a restore, apart from the integrity of the backup. */
final class RestoreChecks {
    private static final long STATUS_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    private RestoreChecks() {
    }

    /** Reports a risk that {@code --force} accepts. */
    static final class Refusal extends EverbookException {
        private static final long serialVersionUID = 1L;

        Refusal(final String message) {
            super(message + ". --force overrides this check");
        }
    }

    static void requireSameEngine(final EngineConfig configured, final EngineConfig stored) {
        if (!stored.isAmongSites()) {
            throw new EverbookException("this is the backup of an embedded exchange; restore it with --dir");
        }
        final EngineConfig own = Origin.of(stored, configured).applyTo(configured);
        if (!stored.canonical().equals(own.canonical())) {
            throw new EverbookException("the site's engine.* settings give " + only(own, stored)
                + ", but the backup needs " + only(stored, own));
        }
    }

    static void requireNoSurvivor(final SiteConfig config) {
        for (final PeerStatus site : SiteStatuses.ask(config, config.host(), STATUS_TIMEOUT_NS).values()) {
            if (site.sequence() > 0 || site.generation() > 0) {
                throw new Refusal(site.name() + " is running in generation " + site.generation() + " at sequence "
                    + site.sequence() + ". Seed from it or promote it, which loses less, or else stop it");
            }
        }
    }

    /** A restore of one branch also drops the records of the branches that it is preferred to. */
    static void requireSafeRecords(final Backup backup, final long kept) {
        requireSafeRecords(backup, kept, "the restore would end at sequence " + kept);
        for (final Backup rival : backup.rivals()) {
            final long shared = Math.min(kept, backup.sharedWith(rival));
            requireSafeRecords(rival, shared, "the restore would drop the branch " + rival.id() + " after sequence "
                + shared);
        }
    }

    private static void requireSafeRecords(final Backup backup, final long kept, final String effect) {
        final LaterRecords later = new LaterRecords();
        if (kept < backup.lastSequence() && !later.readAll(backup, kept) || later.safe > kept) {
            throw new Refusal(effect + ", but " + (later.safe > kept
                ? "the safe mark is " + later.safe : "the safe mark is unknown, because later records are damaged")
                + ". Withdrawals in the omitted records may have been paid, which can leave accounts in debt");
        }
    }

    private static List<String> only(final EngineConfig in, final EngineConfig other) {
        return in.canonical().lines().filter(line -> other.canonical().lines().noneMatch(line::equals)).toList();
    }

    private static final class LaterRecords implements EventListener {
        private final EventDispatcher dispatcher = new EventDispatcher();
        private long count;
        private long safe;

        boolean readAll(final Backup backup, final long after) {
            try {
                backup.readAfter(after, record -> {
                    count++;
                    dispatcher.dispatchAll(record.buffer(), record.eventsOffset(), record.eventsLength(), this);
                });
                return after + count == backup.lastSequence();
            } catch (final DamagedBackupException damaged) {
                return false;
            }
        }

        @Override
        public void onSafeReached(final SafeReachedDecoder event) {
            safe = Math.max(safe, event.safeSequence());
        }
    }
}
