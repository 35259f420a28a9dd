package io.everbook.history;

import com.google.gson.JsonParser;
import io.everbook.api.AmendOrder;
import io.everbook.api.NewSpecialOrder;
import io.everbook.gateway.Gateway;
import io.everbook.gateway.GatewayConfig;
import io.everbook.gateway.HistorySettings;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.protocol.Side;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class SnapshotStartTest extends WriterFixture {
    private final Random random = new Random(1);

    @Override
    HistoryDatabase newDatabase() {
        return HistoryDatabase.sqlite(directory.resolve("history.db"));
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldWriteTheSameRowsFromTheNewestSnapshotThatTheDatabaseHas() throws IOException {
        trade(random, 100);
        final long stored = snapshot();
        trade(random, 20);
        caughtUp(launch(config("lost"))).close();
        trade(random, 100);
        snapshot();
        write();

        assertThat(firstRead("writer")).isEqualTo(stored);
        assertThat(contents(database)).containsExactlyElementsOf(fresh());
    }

    @Test
    void shouldKeepTheTypeOfAStopThatWasTriggeredBeforeTheSnapshot() {
        submit(BOB, new NewSpecialOrder().instrument(1).clientOrderId("stop").side(Side.BUY).stopLimit(10_000, 9_000)
            .quantity(SandboxMarket.LOT));
        order(ANN, "offer", Side.SELL, 10_000, 1);
        order(BOB, "bid", Side.BUY, 10_000, 1);
        order(BOB, "later", Side.BUY, 5_000, 1);
        snapshot();
        caughtUp(launch(config("lost"))).close();
        submit(BOB, new AmendOrder().instrument(1).clientOrderId("stop").price(9_500));
        write();

        assertThat(contents(database)).containsExactlyElementsOf(fresh()).anyMatch(row -> row.contains("TRIGGERED"));
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldNotSkipToASnapshotThatFollowsLostRecords() throws IOException {
        trade(random, 30);
        final long kept = exchange.sequence();
        trade(random, 60);
        caughtUp(launch(config("lost"))).close();
        promote(kept, 1);
        trade(random, 20);
        snapshot();
        write();

        assertThat(contents(database)).containsExactlyElementsOf(fresh());
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldStartAGatewayAtTheSnapshotOnlyOnRequest() throws IOException {
        trade(random, 50);
        final long snapshot = snapshot();
        write();
        for (final boolean isRequested : List.of(true, false)) {
            final GatewayConfig config = new GatewayConfig().directory(directory.resolve("gateway-" + isRequested))
                .json(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .history(new HistorySettings(database.url()).startAtSnapshot(isRequested));
            try (Gateway gateway = Gateway.launch(config, exchange)) {
                gateway.awaitReady();
            }
            exchange.close();
            open();
            assertThat(firstRead("gateway-" + isRequested)).isEqualTo(isRequested ? snapshot : 1);
        }
    }

    private long snapshot() {
        final long sequence = exchange.sequence();
        exchange.snapshot().join();
        return sequence;
    }

    private long firstRead(final String reader) throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve(reader).resolve("checkpoints"));
            FileSystem zip = FileSystems.newFileSystem(files.findAny().orElseThrow())) {
            return JsonParser.parseString(Files.readString(zip.getPath("orders.json"))).getAsJsonObject()
                .get("firstSequence").getAsLong();
        }
    }
}
