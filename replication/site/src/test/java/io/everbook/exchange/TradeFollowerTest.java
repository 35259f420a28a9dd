package io.everbook.exchange;

import io.everbook.api.TradeStore;
import io.everbook.exchange.StorePosition.Mark;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.MEDIUM)
class TradeFollowerTest {
    @TempDir
    private Path directory;

    /** Otherwise a standby would never release its journal to retention. */
    @Test
    void shouldAdvanceOnAPassiveInstanceAlthoughTheSharedStoreIsAlwaysAhead() {
        final CompletableFuture<TradeStore.Batch> offered = new CompletableFuture<>();
        try (ScriptedJournal leader = new ScriptedJournal(directory.resolve("leader"), 1);
            ScriptedJournal standby = new ScriptedJournal(directory.resolve("journal"), 1)) {
            final TradeStore store = new TradeStore() {
                @Override
                public String position() {
                    append(leader, 2);
                    leader.reader.seek(leader.engine.sequence());
                    return Mark.of(leader.reader.next()).text();
                }

                @Override
                public boolean store(final Batch batch) {
                    offered.complete(batch);
                    return false;
                }
            };
            // The standby receives the records after the follower has found that it lacks them.
            final Backend passive = (Backend) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {Backend.class}, (proxy, method, arguments) -> switch (method.getName()) {
                    case "directory" -> directory;
                    case "hasJournal" -> append(standby, leader.engine.sequence() + 1 - standby.engine.sequence());
                    default -> false;
                });

            final TradeFollower follower = TradeFollower.start("trades", store, passive);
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
