package io.everbook.exchange;

import io.everbook.api.TradeStore;
import io.everbook.exchange.StorePosition.Mark;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.MEDIUM)
class TradeFollowerTest {
    @TempDir
    private Path directory;

    /**
     * Otherwise a standby would never release its journal to retention. The active instance can be behind too, because
     * a follower may apply a committed record first.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldAdvanceAlthoughTheSharedStoreIsAlwaysAhead(final boolean isActive) {
        final CompletableFuture<TradeStore.Batch> offered = new CompletableFuture<>();
        try (ScriptedJournal other = new ScriptedJournal(directory.resolve("other"), 1);
            ScriptedJournal own = new ScriptedJournal(directory.resolve("journal"), 1)) {
            final TradeStore store = new TradeStore() {
                @Override
                public String position() {
                    append(other, 2);
                    other.reader.seek(other.engine.sequence());
                    return Mark.of(other.reader.next()).text();
                }

                @Override
                public boolean store(final Batch batch) {
                    offered.complete(batch);
                    return false;
                }
            };
            // This instance receives the records after the follower has found that it lacks them.
            final Backend backend = (Backend) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {Backend.class}, (proxy, method, arguments) -> switch (method.getName()) {
                    case "directory" -> directory;
                    case "hasJournal" -> append(own, other.engine.sequence() + 1 - own.engine.sequence());
                    default -> isActive;
                });

            final TradeFollower follower = TradeFollower.start("trades", store, backend);
            try (follower) {
                assertThat(offered).succeedsWithin(Duration.ofSeconds(20)).returns(3L, TradeStore.Batch::lastKept);
            }
        }
    }

    private static boolean append(final ScriptedJournal journal, final long records) {
        for (long i = 0; i < records; i++) {
            journal.log(journal.commands.timeAdvanced());
        }
        return true;
    }
}
