package io.everbook.embedded;

import io.everbook.api.EventListener;
import io.everbook.engine.EngineConfig;
import io.everbook.engine.Genesis;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class DirectoryPermissionsTest {
    @Test
    void shouldKeepOtherUsersOutOfTheJournalAndTheSnapshots(@TempDir final Path directory) throws IOException {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory)
            .engine(EngineConfig.builder().maxOrders(1 << 10).conclude()).conclude())) {
            exchange.logon(Genesis.OPERATOR_SESSION, new EventListener() { });
            exchange.snapshot().join();
        }

        for (final String name : List.of("journal", "snapshots")) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(name))))
                .as(name).isEqualTo("rwx------");
        }
    }
}
