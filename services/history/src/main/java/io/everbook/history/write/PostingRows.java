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
    private final Sql sql;
    private final RowBatch batch;
    private final RowBuffer out;
    private final ExchangeView exchange;
    private final NameRows names;
    private final Postings postings;

    PostingRows(final Sql sql, final RowBatch batch, final ExchangeView exchange, final NameRows names) {
        this.sql = sql;
        this.batch = batch;
        this.exchange = exchange;
        this.names = names;
        out = sql.buffer(Partition.BALANCE_EVENTS,
            "sequence, ordinal, time_ns, account, asset, amount_units, balance_units, kind, instrument, number");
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
    }

    private void onPosting(final Posting posting) {
        final Posting.Reference reference = posting.reference();
        names.requireAsset(posting.asset());
        names.requireInternalAccount(posting.account());
        if (reference.instrument() != 0) {
            out.int64(batch.sequence()).int32(batch.take(Table.POSTINGS)).int64(batch.timeNs())
                .int32(posting.account()).int32(posting.asset()).int64(posting.amount()).int64(posting.balance())
                .text(Word.KIND.of(posting.kind().name())).int32(reference.instrument())
                .int64(reference.number() == 0 ? RowBuffer.NULL : reference.number()).endRow();
            return;
        }
        batch.addNumbered(Table.POSTINGS, posting.book().name(), posting.account(), posting.asset(), posting.amount(),
            posting.book() == Posting.Book.ACCOUNT ? posting.balance() : null, posting.kind().name(), null,
            RowBatch.unlessZero(reference.number()), RowBatch.unlessZero(reference.counterparty()),
            Objects.toString(reference.requestId(), null),
            reference.external().equals(Bytes32.ZERO) ? null : reference.external().toString());
    }

    void flush() {
        out.flush();
    }
}
