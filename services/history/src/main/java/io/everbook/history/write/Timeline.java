package io.everbook.history.write;

import io.everbook.api.Epoch;
import io.everbook.api.EverbookException;
import io.everbook.api.JournalRecord;
import io.everbook.api.Xxh64;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.history.sql.Checksums;
import io.everbook.history.sql.Schema;
import io.everbook.history.sql.Sql;
import io.everbook.journal.RecordLayout;

import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Compares the journal with the records that the database holds, and guards the database's position.
 *
 * <p>The database has the checksum of every record. The first record that differs is therefore exactly where records
 * were lost, whether to a promotion, a restore or a power cut. Nothing is changed before one record has proved that the
 * database belongs to this exchange.
 */
public final class Timeline {
    private static final String CHANGED = "another writer or a restore has changed the database";

    private final Sql sql;
    private final Progress progress;
    private final boolean acceptsGap;
    private final Consumer<String> messages;
    private Checksums checksums;
    private Position position;
    private long writer;
    private boolean isClaimed;
    private boolean isMigrated;
    /** The first differing record, if it may come from sites that a promotion has replaced. */
    private Position doubted;

    /** Reads the database's position. */
    public Timeline(final Sql sql, final Progress progress, final boolean acceptsGap, final Consumer<String> messages) {
        this.sql = sql;
        this.progress = progress;
        this.acceptsGap = acceptsGap;
        this.messages = messages;
        checksums = sql.call(Checksums::new);
        position = read();
        progress.onConnected(position);
    }

    private Position read() {
        return sql.one(row -> {
            writer = row.getLong("writer");
            return new Position(
                row.getLong("sequence"), row.getLong("checksum"), row.getInt("generation"), row.getLong("time_ns"));
        }, "SELECT * FROM history_position");
    }

    /** Whether another writer has claimed the database after this one. */
    public boolean isReplaced() {
        return progress.claim != 0 && writer > progress.claim;
    }

    /** Whether a record has proved that the database belongs to this exchange. */
    public boolean isClaimed() {
        return isClaimed;
    }

    /** Returns the position of the last commit, which may still be running. */
    public Position position() {
        return position;
    }

    boolean has(final long sequence, final long checksum) {
        return checksumAt(sequence).equals(OptionalLong.of(checksum));
    }

    private OptionalLong checksumAt(final long sequence) {
        return sql.call(unused -> checksums.at(sequence));
    }

    /** Returns whether a record must be written. Once it has returned true, all later records must be written too. */
    boolean isNew(final JournalRecord record, final ExchangeView exchange) {
        if (doubted != null) {
            return false;
        }
        final long sequence = record.sequence();
        final boolean leavesGap = sequence > position.sequence() + 1;
        final OptionalLong stored = checksumAt(sequence);
        final boolean isStored = stored.isPresent() && stored.getAsLong() == record.checksum();
        if (!isClaimed && (isStored || position.sequence() == 0 || follows(record) || leavesGap && acceptsGap)) {
            claim();
        }
        if (sequence <= position.sequence() && (isStored || stored.isEmpty())) {
            return false;
        }
        if (!isClaimed) {
            throw new EverbookException(leavesGap
                ? "the history database ends at sequence " + position.sequence() + ", but the journal begins at "
                + sequence + ". If both belong to one exchange, set history.acceptGap=true to continue with a gap"
                : "the history database has no record in common with the journal, and differs at sequence " + sequence
                + ", so it belongs to another exchange: check history.url, or use an empty database");
        }
        if (sequence <= position.sequence()) {
            if (Epoch.generation(record.epoch()) < position.generation()
                && record.checksum() != progress.confirmedChecksum) {
                doubted = new Position(sequence, record.checksum(), exchange.generation(), record.timeNs());
                return false;
            }
            voidAfter(new Position(
                sequence - 1, checksumAt(sequence - 1).orElse(0), exchange.generation(), exchange.timeNs()));
            if (sequence <= exchange.engine().sequence()) {
                throw new RestartException("the snapshot is newer than the first lost record");
            }
        }
        return true;
    }

    /** An old generation may void the rows of a newer one only if the journal goes on to start another generation. */
    void resolveDoubt(final ExchangeView exchange, final boolean isCaughtUp) {
        if (doubted != null && exchange.generation() != doubted.generation()) {
            progress.confirmedChecksum = doubted.checksum();
            throw new RestartException("the exchange has abandoned generation " + position.generation());
        }
        if (doubted != null && isCaughtUp) {
            throw new RestartException("the sites run generation " + exchange.generation() + ", but the database has"
                + " generation " + position.generation() + ": stop the old sites, and check cluster.members");
        }
    }

    private boolean follows(final JournalRecord record) {
        return checksumAt(record.sequence() - 1).stream().anyMatch(chain -> record.checksum()
            == Xxh64.hash(record.buffer(), record.offset(), record.length() - RecordLayout.CHECKSUM_LENGTH, chain));
    }

    /** Voids the records beyond the end of the journal, which the view has read completely. */
    void onEndOfJournal(final ExchangeView exchange) {
        if (exchange.sequence() < position.sequence() && has(exchange.sequence(), exchange.chain())) {
            claim();
            voidAfter(Position.of(exchange));
        }
    }

    /** Must be called only when a record has proved that the database belongs to this exchange. */
    void migrate() {
        if (!isMigrated) {
            Schema.migrate(sql);
            isMigrated = true;
        }
    }

    private void claim() {
        migrate();
        final long next = writer + 1;
        // Set first, because the update may succeed although its response is lost.
        progress.claim = next;
        if (sql.update("UPDATE history_position SET writer = ? WHERE writer = ?", next, writer) == 0) {
            throw new RestartException(CHANGED);
        }
        writer = next;
        requireUnchanged();
        isClaimed = true;
    }

    void requireUnchanged() {
        final long expected = writer;
        if (!read().equals(position) || writer != expected) {
            throw new RestartException(CHANGED);
        }
    }

    private void voidAfter(final Position kept) {
        final Position lost = position;
        commit(kept, () -> new Rollback(sql, kept).run(lost));
        checksums = sql.call(Checksums::new);
        progress.onLoss();
        messages.accept("the exchange has lost the records from sequence " + (kept.sequence() + 1) + " to "
            + lost.sequence() + ", so their rows were moved to the void tables");
    }

    /** Commits changes together with a new position, unless anybody else has changed the position. */
    void commit(final Position next, final Runnable changes) {
        advance(next, changes).run();
    }

    /** Moves the position, and returns the transaction that does so in the database. A failure ends this timeline. */
    Runnable advance(final Position next, final Runnable changes) {
        final Position before = position;
        final long claimed = writer;
        position = next;
        return () -> sql.transaction(() -> {
            if (sql.update("UPDATE history_position SET sequence = ?, checksum = ?, generation = ?, time_ns = ?"
                + " WHERE sequence = ? AND checksum = ? AND writer = ?", next.sequence(), next.checksum(),
                next.generation(), next.timeNs(), before.sequence(), before.checksum(), claimed) != 1) {
                throw new RestartException(CHANGED);
            }
            changes.run();
        });
    }
}
