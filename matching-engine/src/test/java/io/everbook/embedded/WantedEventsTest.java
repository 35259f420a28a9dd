package io.everbook.embedded;

import io.everbook.api.EventListener;
import io.everbook.api.ExchangeListener;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.OrderExecutedDecoder;
import io.everbook.protocol.Reason;
import org.junit.jupiter.api.Test;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.stream.IntStream;

import static org.assertj.core.api.Assertions.assertThat;

class WantedEventsTest {
    private static final int FIRST_EVENT = 100;
    private static final int DISTINCT = 64;

    private interface Fills extends ExchangeListener {
        @Override
        default void onOrderExecuted(final OrderExecutedDecoder event) {
        }
    }

    private static class FillsAndAcceptances implements Fills {
        @Override
        public void onOrderAccepted(final OrderAcceptedDecoder event) {
        }
    }

    @Test
    void shouldWantOnlyTheEventsThatAClassOrItsAncestorsHandle() {
        assertThat(wanted(new ExchangeListener() { })).isEmpty();
        assertThat(wanted(new FillsAndAcceptances() {
            @Override
            public void onOrderCancelled(final OrderCancelledDecoder event) {
            }
        })).containsExactly(
            OrderAcceptedDecoder.TEMPLATE_ID, OrderExecutedDecoder.TEMPLATE_ID, OrderCancelledDecoder.TEMPLATE_ID);
    }

    @Test
    void shouldWantEveryEventForAListenerOfDecisions() {
        assertThat(wanted(new EventListener() {
            @Override
            public void onCommandDecided(final long commandNumber, final Reason reason, final long sequence) {
            }
        })).hasSize(DISTINCT);
    }

    @Test
    void shouldWantEveryEventForAProxy() {
        assertThat(wanted((EventListener) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {EventListener.class}, (proxy, method, arguments) -> null)))
            .hasSize(DISTINCT);
    }

    private static List<Integer> wanted(final EventListener listener) {
        return IntStream.range(FIRST_EVENT, FIRST_EVENT + DISTINCT)
            .filter(id -> WantedEvents.includes(WantedEvents.of(listener), id)).boxed().toList();
    }
}
