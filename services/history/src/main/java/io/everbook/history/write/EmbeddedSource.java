package io.everbook.history.write;

import io.everbook.embedded.EmbeddedConfig;
import io.everbook.gateway.checkpoint.Recovery;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.upstream.EmbeddedExchangeLink;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.journal.RecordsRemovedException;
import org.agrona.CloseHelper;

import java.util.function.Consumer;

/** Tails the journal files of an embedded exchange, without involving the exchange's thread. */
public final class EmbeddedSource implements RecordSource {
    private static final int RECORDS_PER_POLL = 256;

    private final RecordView record = new RecordView();
    private final EmbeddedConfig config;
    private final Consumer<String> messages;
    private ExchangeView exchange;
    private JournalReader journal;
    private boolean isAtEnd;

    /** Creates a source for the exchange that has this configuration. */
    public EmbeddedSource(final EmbeddedConfig config, final Consumer<String> messages) {
        this.config = config;
        this.messages = messages;
    }

    @Override
    public void open(final ExchangeView view, final Recovery recovery, final long databaseSequence) {
        exchange = view;
        journal = JournalReader.open(config.directory().resolve("journal"));
        EmbeddedExchangeLink.start(recovery, config, journal, messages);
    }

    @Override
    public int poll() {
        int count = 0;
        try {
            for (; count < RECORDS_PER_POLL && journal.next(record); count++) {
                exchange.onRecord(record);
            }
        } catch (final RecordsRemovedException ex) {
            throw new RestartException(ex.getMessage());
        }
        isAtEnd = count < RECORDS_PER_POLL;
        return count;
    }

    @Override
    public boolean isCaughtUp() {
        return isAtEnd;
    }

    @Override
    public boolean knowsEnd() {
        return true;
    }

    @Override
    public void close() {
        CloseHelper.close(journal);
        journal = null;
    }
}
