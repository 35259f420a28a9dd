package io.everbook.history.write;

import io.everbook.api.Bytes32;
import io.everbook.engine.Posting;
import io.everbook.engine.Postings;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.history.sql.Balances;
import io.everbook.history.sql.Partition;
import io.everbook.history.sql.RowBuffer;
import io.everbook.history.sql.Sql;
import io.everbook.history.sql.Table;
import io.everbook.history.sql.Word;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** Produces the rows of postings. Those of trading are appended, and the few with further references are mutable. */
final class PostingRows {
    private static final String POSTING = "account_#, asset_#, amount_#, balance_#, kind_#";
    private static final int POSTING_COLUMNS = POSTING.split(",").length;

    private final Sql sql;
    private final RowBatch batch;
    private final RowBuffer out;
    private final ExchangeView exchange;
    private final NameRows names;
    private final Postings postings;
    /** What the postings of the unfinished row refer to, or null. */
    private Posting.Reference shared;
    private int free;

    PostingRows(final Sql sql, final RowBatch batch, final ExchangeView exchange, final NameRows names) {
        this.sql = sql;
        this.batch = batch;
        this.exchange = exchange;
        this.names = names;
        out = sql.buffer(Partition.BALANCE_EVENTS,
            "sequence, first_ordinal, time_ns, instrument, number, " + String.join(", ", Table.perPosting(POSTING)));
        postings = exchange.engine().money().recordPostings();
    }

    /** States all balances at the end of a gap. */
    void restate() {
        final Map<Balances.Key, Long> balances = new LinkedHashMap<>();
        // An account may have been emptied and closed in the gap.
        Balances.before(sql, Long.MAX_VALUE).keySet().forEach(key -> balances.put(key, 0L));
        exchange.engine().money().forEachBalance(
            (account, asset, balance, reserved) -> balances.put(new Balances.Key(account, asset), balance));
        balances.forEach((key, balance) -> batch.addNumbered(Table.POSTINGS, Posting.Book.ACCOUNT.name(), key.account(),
            key.asset(), 0L, balance, "OPENING", null, null, null, null, null));
    }

    void onRecord() {
        postings.drain(this::onPosting);
        endRow();
    }

    private void onPosting(final Posting posting) {
        final Posting.Reference reference = posting.reference();
        names.requireAsset(posting.asset());
        names.requireInternalAccount(posting.account());
        if (reference.instrument() != 0) {
            append(posting);
            return;
        }
        endRow();
        batch.addNumbered(Table.POSTINGS, posting.book().name(), posting.account(), posting.asset(), posting.amount(),
            posting.book() == Posting.Book.ACCOUNT ? posting.balance() : null, posting.kind().name(), null,
            RowBatch.unlessZero(reference.number()), RowBatch.unlessZero(reference.counterparty()),
            Objects.toString(reference.requestId(), null),
            reference.external().equals(Bytes32.ZERO) ? null : reference.external().toString());
    }

    private void append(final Posting posting) {
        final int ordinal = batch.take(Table.POSTINGS);
        if (free == 0 || !posting.reference().equals(shared)) {
            endRow();
            shared = posting.reference();
            free = Table.POSTINGS_PER_ROW;
            out.int64(batch.sequence()).int32(ordinal).int64(batch.timeNs()).int32(shared.instrument())
                .int64(shared.number() == 0 ? RowBuffer.NULL : shared.number());
        }
        out.int32(posting.account()).int32(posting.asset()).int64(posting.amount()).int64(posting.balance())
            .text(Word.KIND.of(posting.kind().name()));
        free--;
    }

    private void endRow() {
        if (shared != null) {
            out.nulls(free * POSTING_COLUMNS).endRow();
            shared = null;
        }
    }

    Runnable take() {
        return out.take();
    }
}
