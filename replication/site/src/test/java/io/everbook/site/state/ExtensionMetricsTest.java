package io.everbook.site.state;

import io.everbook.api.ChangePolicy;
import io.everbook.api.EventListener;
import io.everbook.api.ExtensionCommand;
import io.everbook.api.TradingSession;
import io.everbook.api.extension.CommandView;
import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionFactory;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.Role;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.EngineStart;
import io.everbook.embedded.JournalReplay;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.Genesis;
import io.everbook.engine.MatchingEngine;
import io.everbook.journal.JournalReader;
import io.everbook.journal.RecordView;
import io.everbook.protocol.Reason;
import io.everbook.site.metrics.StatusMetrics;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class ExtensionMetricsTest implements ExtensionFactory, Extension {
    @Test
    void shouldFollowActivationsAndFailures(@TempDir final Path directory) {
        final EngineConfig config = EngineConfig.builder().maxOrders(1 << 10).extension("FAULTY", this).conclude();
        try (EmbeddedExchange exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory)
            .engine(config).blockSize(1 << 20).messages(line -> { }).conclude())) {
            final TradingSession operator = exchange.logon(Genesis.OPERATOR_SESSION, new EventListener() { });
            operator.submit(new ChangePolicy().extension("FAULTY"));
            operator.submit(ExtensionCommand.administrative(id(), 1));
            operator.submit(new ChangePolicy().extension("FAULTY"));
        }

        final List<String> statuses = new ArrayList<>();
        final StatusMetrics statusMetrics = new StatusMetrics();
        final ExpandableArrayBuffer status = new ExpandableArrayBuffer();
        try (JournalReader reader = JournalReader.open(directory.resolve("journal"))) {
            final MatchingEngine engine = new EngineStart(config, directory.resolve("snapshots")).earliest(reader);
            final ExtensionMetrics metrics = new ExtensionMetrics(engine, statusMetrics);
            final JournalReplay replay = new JournalReplay(engine, reader, sequence -> false);
            while (replay.next(new RecordView())) {
                metrics.onRecord(engine.templateTaken());
                final int length = statusMetrics.encode(status, 0);
                statuses.add(ExtensionMetrics.decode(StatusMetrics.decode(status, 0, length)).toString());
            }
        }

        assertThat(statuses).endsWith("{}", "{100=false}", "{100=true}", "{100=false}");
    }

    @Override
    public int id() {
        return 100;
    }

    @Override
    public Extension create(final ExtensionHost host) {
        return this;
    }

    @Override
    public Role roleFor(final int commandType) {
        return Role.SYSTEM;
    }

    @Override
    public Reason onCommand(final CommandView command) {
        throw new IllegalStateException("always fails");
    }
}
