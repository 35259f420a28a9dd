package io.everbook.gateway.upstream;

import io.everbook.client.ClientConfig;
import io.everbook.engine.EngineConfig;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.site.access.NewKey;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ClusterExchangeLinkTest {
    @TempDir
    private Path directory;

    @Test
    void shouldKeepItsDriverDirectoryFromOthersAndFailWhenItIsDeleted() {
        try (ClusterExchangeLink link = open()) {
            assertThatThrownBy(this::open).hasMessageContaining("is in use");

            IoUtil.delete(directory.resolve("aeron").resolve("cnc.dat").toFile(), false);

            final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
            assertThatThrownBy(() -> {
                while (System.nanoTime() - deadlineNs < 0) {
                    link.poll();
                    Thread.yield();
                }
            }).hasMessageContaining("was deleted");
        }
    }

    @Test
    @Tag(Suite.SLOW)
    void shouldKeepItsDriverWhileItsThreadIsBusyForLongerThanAeronsDefaultTimeout() {
        try (ClusterExchangeLink link = open()) {
            link.poll();
            CompletableFuture.runAsync(() -> { }, CompletableFuture.delayedExecutor(12, TimeUnit.SECONDS)).join();

            assertThatCode(() -> IntStream.range(0, 100).forEach(i -> link.poll())).doesNotThrowAnyException();
        }
    }

    private ClusterExchangeLink open() {
        final EngineConfig engine = EngineConfig.builder().maxOrders(1 << 10).conclude();
        final ClientConfig sites =
            new ClientConfig().members("a=0@127.0.0.1:" + FreePorts.reserve(6)).participant(1)
                .secret(NewKey.pair().own());
        return new ClusterExchangeLink(
            new ExchangeView(Map.of(), engine.partition()), sites, engine, directory, message -> { });
    }
}
