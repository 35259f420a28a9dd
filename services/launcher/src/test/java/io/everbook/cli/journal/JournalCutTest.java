package io.everbook.cli.journal;

import io.everbook.api.AwaitSafe;
import io.everbook.api.EventListener;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.Genesis;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

import static org.assertj.core.api.Assertions.assertThat;

@Tag(Suite.MEDIUM)
class JournalCutTest {
    @Test
    void shouldCutBelowTheSafeMarkOnlyByForce(@TempDir final Path directory) {
        final long safe;
        try (EmbeddedExchange exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory)
            .engine(EngineConfig.builder().maxOrders(64).conclude()).conclude())) {
            exchange.logon(Genesis.OPERATOR_SESSION, new EventListener() { }).submit(new AwaitSafe());
            exchange.commit();
            safe = exchange.money().safeSequence();
        }
        final Path journal = directory.resolve("journal");
        final Path out = directory.resolve("below");

        assertThat(JournalCli.run("cut", journal, "--to", safe - 1, "--out", out).toString())
            .contains("exit code 2", "is below the safe mark, " + safe);
        assertThat(out).doesNotExist();
        assertThat(JournalCli.run("cut", journal, "--to", safe - 1, "--out", out, "--force").exitCode()).isZero();
        assertThat(JournalCli.run("cut", journal, "--to", safe, "--out", directory.resolve("at")).exitCode()).isZero();
    }
}
