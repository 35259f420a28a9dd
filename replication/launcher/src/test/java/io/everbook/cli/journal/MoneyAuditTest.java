package io.everbook.cli.journal;

import io.everbook.cli.Commands;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.MoneyFlow;
import io.everbook.engine.EngineConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

import static org.assertj.core.api.Assertions.assertThat;

class MoneyAuditTest {
    @Test
    void shouldListRequestsButNotTheRoutineOfAWalletService(@TempDir final Path directory) {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory)
            .engine(EngineConfig.builder().maxOrders(1 << 10).conclude()).blockSize(1 << 20).conclude())) {
            MoneyFlow.playOnNew(exchange);
        }
        assertThat(Commands.run("audit " + directory.resolve("journal")))
            .containsSubsequence("roles=trader+withdraw", "roles=custody", "DefineChannel", "RequestWithdrawal",
                "terms.destination=bank-7", "ID_REUSED", "CancelWithdrawal", "Transfer", "exit 0")
            .doesNotContain("Deposit", "QueryChannel", "ClaimWithdrawal", "SettleWithdrawal");
    }

    @Test
    void shouldOfferDualControlOnlyWhereItHasAnEffect() {
        assertThat(Commands.run("participants approval Deposit --config unused --reason none"))
            .contains("'Deposit' is not an admin command", "SetSafety", "DefineChannel", "SetWithdrawalLimit",
                "RequestWithdrawal", "Transfer", "exit 2");
    }
}
