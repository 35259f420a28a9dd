package io.everbook.gateway.futures;

import io.everbook.engine.MatchingEngine;
import io.everbook.gateway.history.Page;
import io.everbook.gateway.history.PerpetualHistory.Holder;
import io.everbook.gateway.history.PerpetualHistory.Income;
import io.everbook.gateway.history.PerpetualHistory.IncomeKind;
import io.everbook.gateway.sandbox.SandboxMarket;
import io.everbook.gateway.state.Decision;
import io.everbook.gateway.state.ExchangeView;
import io.everbook.gateway.state.ExtensionReport;
import io.everbook.perpetuals.PerpetualEvent;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class RecentPaymentsTest {
    private static final Holder ANN = new Holder(2, 2);

    @Test
    void shouldRefuseAPageThatReachesEvictedRowsEvenAfterARestore() {
        final ExchangeView exchange = new ExchangeView(Map.of(), 1);
        exchange.begin(MatchingEngine.forLog(SandboxMarket.engine()));
        final RecentPayments before = new RecentPayments(exchange, 2);
        for (long id = 1; id <= 3; id++) {
            before.onDecision(new Decision(id, 10 * id, List.of(), null, List.of(new ExtensionReport(
                id, 2, 2, List.of(2), new PerpetualEvent.FundingSettled(2, 3, -1, 1, 0, 0, 0))), Map.of(), List.of(),
                List.of()));
        }
        final RecentPayments payments = new RecentPayments(exchange, 2);
        payments.restore(before.save());

        assertThat(payments.income(ANN, 0, null, page(11, 5)).get()).map(Income::id).containsExactly(2L, 3L);
        assertThat(payments.income(ANN, 3, null, page(11, 1)).get()).map(Income::id).containsExactly(2L);
        assertThat(payments.income(ANN, 0, null, page(Page.NONE, 1)).get()).map(Income::id).containsExactly(3L);
        assertThat(payments.income(ANN, 0, IncomeKind.FEE, page(0, 5)).get()).isEmpty();
        assertThat(payments.income(ANN, 4, null, page(11, 5)).get()).isEmpty();
        assertThat(payments.income(new Holder(7, 2), 0, null, page(11, 5)).get()).isEmpty();
        assertThatThrownBy(payments.income(ANN, 0, null, page(10, 5))::get).hasMessageContaining("incomplete");
        assertThatThrownBy(payments.income(ANN, 0, null, page(Page.NONE, 3))::get).hasMessageContaining("incomplete");
    }

    private static Page page(final long startNs, final int limit) {
        return new Page(Page.NONE, startNs, Long.MAX_VALUE, limit, 0);
    }
}
