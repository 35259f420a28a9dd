package io.everbook.history.write;

import io.everbook.client.ClientConfig;
import io.everbook.client.JournalDiscontinuityException;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.checkpoint.Recovery;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.upstream.ClusterExchangeLink;

import java.nio.file.Path;
import java.util.function.Consumer;

/** Reads the journal of a replicated exchange over the network, as a gateway does. */
public final class ClusterSource implements RecordSource {
    private final EngineConfig engine;
    private final Path directory;
    private final Consumer<String> messages;
    private ClientConfig sites;
    private ExchangeView exchange;
    private ClusterExchangeLink link;
    private boolean needsNewestSnapshot;

    /** Creates a source that keeps its media driver in the directory. */
    public ClusterSource(
        final ClientConfig sites, final EngineConfig engine, final Path directory, final Consumer<String> messages) {
        this.sites = sites;
        this.engine = engine;
        this.directory = directory;
        this.messages = messages;
    }

    @Override
    public void open(final ExchangeView view, final Recovery recovery, final long databaseSequence) {
        exchange = view;
        link = new ClusterExchangeLink(view, sites, engine, directory, messages,
            needsNewestSnapshot ? Long.MAX_VALUE : Math.max(1, databaseSequence));
        needsNewestSnapshot = false;
        link.start(recovery);
    }

    @Override
    public int poll() {
        try {
            return link.poll();
        } catch (final JournalDiscontinuityException ex) {
            needsNewestSnapshot = exchange.sequence() == 0;
            throw new RestartException(ex.getMessage());
        }
    }

    @Override
    public boolean isCaughtUp() {
        return link.isCaughtUp();
    }

    @Override
    public boolean knowsEnd() {
        return false;
    }

    @Override
    public void close() {
        if (link != null) {
            sites = link.successorConfig();
            link.close();
            link = null;
        }
    }
}
