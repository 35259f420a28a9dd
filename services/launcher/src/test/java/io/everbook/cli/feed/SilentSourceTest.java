package io.everbook.cli.feed;

import io.everbook.api.DefineInstrument;
import io.everbook.api.EventListener;
import io.everbook.cli.Everbook;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.engine.Genesis;
import io.everbook.journal.Platform;
import io.everbook.publish.Readers;
import io.everbook.publish.ReadersConfig;
import io.everbook.site.Deadline;
import io.everbook.site.ReaderKind;
import io.everbook.testing.Suite;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.concurrent.CompletableFuture;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What {@code market-data} says where the readers that it follows die.
 */
@Tag(Suite.SLOW)
class SilentSourceTest {
    @TempDir
    Path directory;

    private final StringWriter out = new StringWriter();
    private final String live = endpoint();
    private final String requests = endpoint();
    private Path aeron;
    private EmbeddedExchange exchange;

    private static String endpoint() {
        try (DatagramSocket socket = new DatagramSocket()) {
            return "127.0.0.1:" + socket.getLocalPort();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @BeforeEach
    void open() throws IOException {
        aeron = Files.createTempDirectory(Platform.sharedMemory(), "everbook-silent-source-");
        exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory.resolve("exchange")).conclude());
        exchange.logon(Genesis.OPERATOR_SESSION, new EventListener() {
        }).submit(new DefineInstrument().instrument(7));
    }

    @AfterEach
    void close() {
        exchange.close();
        IoUtil.delete(aeron.toFile(), true);
    }

    @Test
    void shouldEndWithOneAndSaySoWhereItsSourceIsSilentAtTheEnd() {
        final Readers readers = Readers.launch(ReadersConfig.builder().kinds(EnumSet.of(ReaderKind.MARKET_DATA))
            .journal(directory.resolve("exchange").resolve("journal")).directory(directory.resolve("readers"))
            .aeronDirectory(aeron.resolve("driver").toString()).live(live).requests(requests).conclude());
        final CompletableFuture<Integer> exitCode = CompletableFuture.supplyAsync(() ->
            Everbook.commandLine().setOut(new PrintWriter(out, true)).execute(
                "market-data", "--live", live, "--requests", requests, "--seconds", "15"), Suite.NEW_THREAD);
        try {
            Deadline.await(60, out::toString, () -> out.toString().contains("FOLLOWING: "));
        } finally {
            readers.close();
        }

        assertThat(exitCode.join()).isEqualTo(1);
        assertThat(out.toString()).contains("STALE: its source has stopped sending: last message ")
            .contains("STALE at sequence ");
    }
}
