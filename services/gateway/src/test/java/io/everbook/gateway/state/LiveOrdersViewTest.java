package io.everbook.gateway.state;

import io.everbook.gateway.checkpoint.Recovery;
import io.everbook.gateway.sandbox.GatewayFixture;
import io.everbook.gateway.upstream.EmbeddedExchangeLink;
import io.everbook.journal.JournalReader;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class LiveOrdersViewTest extends GatewayFixture {
    @Test
    void shouldGiveTheSameExecutionsButKeepOnlyLiveOrders() {
        order(ANN, "side=SELL&type=LIMIT&timeInForce=GTC&price=100&quantity=0.003&newClientOrderId=offer");
        order(BOB, "side=BUY&type=MARKET&quantity=0.001");
        order(BOB, "side=BUY&type=LIMIT&timeInForce=IOC&price=99&quantity=0.001");
        final ExchangeView lean = ExchangeView.ofLiveOrders(Map.of(), 1);

        assertThat(read(lean)).hasSize(6).isEqualTo(read(new ExchangeView(Map.of(), 1)));
        assertThat(lean.orderCache(ANN).liveOrders()).hasSize(1);
        assertThat(lean.orderCache(ANN).order("offer")).isNull();
        assertThat(lean.orderCache(BOB).save().isUnused()).isTrue();
        assertThat(lean.market(lean.symbols().of(1)).trades()).isEmpty();
        assertThat(lean.market(lean.symbols().of(1)).changedAt()).isZero();
    }

    @Test
    void shouldGiveAGroupItsOwnExecutionsAndKeepNothingOfOthers() {
        order(ANN, "side=SELL&type=LIMIT&timeInForce=GTC&price=100&quantity=0.003");
        order(BOB, "side=BUY&type=MARKET&quantity=0.001");
        order(BOB, "side=BUY&type=LIMIT&timeInForce=GTC&price=99&quantity=0.001");
        final ExchangeView group = new ExchangeView(Map.of(), 1, SymbolStyle.DEFAULT, ParticipantGroup.parse("2"));

        assertThat(read(group)).hasSize(2).isEqualTo(
            read(new ExchangeView(Map.of(), 1)).stream().filter(each -> each.order().session() == ANN).toList());
        assertThat(group.sessions()).doesNotContain(BOB);
    }

    private List<Execution> read(final ExchangeView view) {
        final List<Execution> executions = new ArrayList<>();
        view.add(new ExchangeViewListener() {
            @Override
            public void onDecision(final Decision decision) {
                executions.addAll(decision.executions());
            }
        });
        try (JournalReader journal = JournalReader.open(directory.resolve("journal"))) {
            EmbeddedExchangeLink.start(new Recovery(view, directory.resolve("reader"), GatewayFixture::warn),
                served.exchange().config(), journal, GatewayFixture::warn);
            Stream.generate(journal::next).takeWhile(Objects::nonNull).forEach(view::onRecord);
        }
        return executions;
    }
}
