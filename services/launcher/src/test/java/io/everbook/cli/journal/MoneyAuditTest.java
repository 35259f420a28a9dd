package io.everbook.cli.journal;

import io.everbook.api.Balances;
import io.everbook.api.ClientOrderId;
import io.everbook.api.DefineAccount;
import io.everbook.api.Transfer;
import io.everbook.cli.Commands;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.embedded.MoneyFlow;
import io.everbook.engine.EngineConfig;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

import static org.assertj.core.api.Assertions.assertThat;

class MoneyAuditTest {
    @Test
    @Tag(Suite.MEDIUM)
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
    @Tag(Suite.MEDIUM)
    void shouldShowPlainIdsAsTypedAndMarkARepeat(@TempDir final Path directory) {
        try (EmbeddedExchange exchange = EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory)
            .engine(EngineConfig.builder().maxOrders(1 << 10).conclude()).blockSize(1 << 20).conclude())) {
            exchange.submitter(1).submit(new DefineAccount().account(5).participant(1)).join();
            for (final String id : List.of("wire-1", "wire-1", ";=1")) {
                exchange.submitter(1).submit(new Transfer().requestId(ClientOrderId.parse(id))
                    .fromAccount(Balances.CORRECTIONS_ACCOUNT).toAccount(5).asset(1).amount(7)).join();
            }
        }
        assertThat(Commands.run("audit " + directory.resolve("journal")))
            .containsSubsequence("(wire-1)", "DONE", "(wire-1)", "ALREADY_BOOKED", "(3b3d3100-", "DONE");
        assertThat(Commands.run("statement --csv --account 5 " + directory))
            .containsOnlyOnce("request wire-1").contains("request 3b3d3100-0000-0000-0000-000000000000");
    }

    @Test
    void shouldOfferDualControlOnlyWhereItHasAnEffect() {
        assertThat(Commands.run("participants approval Deposit --config unused --reason none"))
            .contains("'Deposit' is not an admin command", "SetSafety", "DefineChannel", "SetWithdrawalLimit",
                "RequestWithdrawal", "Transfer", "exit 2");
    }
}
