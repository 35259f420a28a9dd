package io.everbook.client;

import io.everbook.api.CommandOutcome;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.api.InDoubtException;
import io.everbook.api.MassCancel;
import io.everbook.api.NotTakenException;
import io.everbook.client.link.ClusterLink;
import io.everbook.client.link.InquiryLink;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.OrderAcceptedDecoder;
import io.everbook.protocol.StatePageEncoder;
import io.everbook.protocol.StateRequestDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Runs the client's thread on the scripted exchange, which only that thread touches. */
@Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class AsyncClientTest {
    private final ScriptedExchange exchange = new ScriptedExchange();
    private final ScriptedLink link = new ScriptedLink(exchange);
    private final QueryPort port = new QueryPort();
    private final Queue<Runnable> steps = new ConcurrentLinkedQueue<>();
    private final CountDownLatch released = new CountDownLatch(1);
    private final AtomicLong nowNs = new AtomicLong();
    private final ClientConfig config = ScriptedClient.config().nanoClock(nowNs::get);
    private volatile boolean isSequencing = true;
    private AsyncClient client;

    @AfterEach
    @Timeout(20)
    void close() {
        client.close();
        assertThat(released.getCount()).isZero();
    }

    @Test
    void shouldContinueAfterAListenerThrowsAnErrorOrInterrupts() {
        final Queue<Boolean> interrupted = new ConcurrentLinkedQueue<>();
        start(config.listener(new EventListener() {
            @Override
            public void onOrderAccepted(final OrderAcceptedDecoder event) {
                interrupted.add(Thread.currentThread().isInterrupted());
                Thread.currentThread().interrupt();
                throw new AssertionError("a bug in the listener");
            }
        }));

        assertThat(submit().join().commandNumber()).isEqualTo(1);
        assertThat(submit().join().commandNumber()).isEqualTo(2);
        assertThat(interrupted).containsExactly(false, false);
    }

    @Test
    void shouldThrowWhenADependentActionWaitsForAFuture() {
        isSequencing = false;
        start(config);
        final CompletableFuture<?> command = submit().thenApply(outcome -> submit().join());
        final CompletableFuture<?> query = submit().thenApply(outcome -> client.instruments().join());
        isSequencing = true;

        assertThatThrownBy(command::join).cause().hasMessageContaining("cannot wait");
        assertThatThrownBy(query::join).cause().hasMessageContaining("cannot wait");
        assertThat(submit().join().isAccepted()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"closed", "FENCED", "a bug"})
    void shouldFailAllFuturesWhenItStops(final String reason) throws InterruptedException {
        start(config);
        submit().join();
        isSequencing = false;
        final List<CompletableFuture<CommandOutcome>> commands =
            Stream.generate(this::submit).limit(ScriptedExchange.WINDOW + 1).toList();
        final CompletableFuture<?> query = client.instruments();
        port.requests.take();
        onClientThread(() -> { });
        onClientThread(() -> { });
        stop(reason);

        assertThatThrownBy(commands.get(0)::join).cause().isInstanceOf(InDoubtException.class)
            .hasMessageContaining(reason);
        assertThatThrownBy(commands.get(ScriptedExchange.WINDOW)::join).hasCauseInstanceOf(NotTakenException.class);
        assertThatThrownBy(query::join).cause().hasMessageContaining(reason);
        released.await();
        assertThatThrownBy(submit()::join).hasCauseInstanceOf(NotTakenException.class);
        assertThatThrownBy(client.order(1)::join).cause().hasMessageContaining(reason);
        assertThat(client.state()).isEqualTo("FENCED".equals(reason) ? ClientState.FENCED : ClientState.CLOSED);
    }

    private void stop(final String reason) {
        switch (reason) {
            case "closed" -> steps.add(client::close);
            case "FENCED" -> steps.add(() -> {
                new ScriptedClient(exchange).logOn().close();
                isSequencing = true;
            });
            default -> steps.add(() -> {
                throw new AssertionError(reason);
            });
        }
    }

    @Test
    void shouldRepeatAQueryUntilItTimesOut() throws InterruptedException {
        start(config);
        final long sequence = submit().join().sequence();
        final CompletableFuture<?> query = client.instruments();
        final Request first = port.requests.take();
        assertThat(first.requiredSequence).isEqualTo(sequence);

        nowNs.addAndGet(TimeUnit.SECONDS.toNanos(1));
        assertThat(port.requests.take()).isEqualTo(first);
        nowNs.addAndGet(TimeUnit.SECONDS.toNanos(9));
        assertThatThrownBy(query::join).cause().isInstanceOf(EverbookException.class)
            .hasMessageContaining("no response within the outcome timeout of 10000 ms");
    }

    @Test
    void shouldNeitherRequireNorAcceptWhatAPromotionLost() throws InterruptedException {
        start(config.lossListener(loss -> { }));
        Stream.generate(this::submit).limit(10).toList().forEach(CompletableFuture::join);
        final CompletableFuture<?> query = client.instruments();
        final Request old = port.requests.take();
        onClientThread(() -> {
            link.killLeader();
            exchange.promote(1, 1);
            link.electLeader();
        });

        final Request next = port.requests.take();
        assertThat(next.site).isEqualTo(1);
        assertThat(next.requiredSequence).isLessThan(old.requiredSequence);
        onClientThread(() -> port.respond(old, 1, "the old leader"));
        onClientThread(() -> port.respond(next, 0, ""));
        assertThat(query.join()).isEqualTo(List.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "it requires a key of the operator (participant 1) with the right SYSTEM or, except for the venue's"
            + " definitions, MARKET_OPS",
        "this release does not know the topic 'session/7/instruments'"})
    void shouldSayThatAReleasedSiteLacksTheQueries(final String refusal) throws InterruptedException {
        start(config);
        final CompletableFuture<?> query = client.instruments();
        final Request request = port.requests.take();
        onClientThread(() -> port.respond(request, 1, refusal));

        assertThatThrownBy(query::join).cause().hasMessageContaining("upgrade the sites");
    }

    private CompletableFuture<CommandOutcome> submit() {
        return client.submit(new MassCancel());
    }

    private void onClientThread(final Runnable step) {
        CompletableFuture.runAsync(step, steps::add).join();
    }

    private void start(final ClientConfig settings) {
        final ClusterLink scripted = (ClusterLink) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {ClusterLink.class}, (proxy, method, arguments) -> {
                if ("poll".equals(method.getName())) {
                    beforePoll();
                }
                return method.invoke(link, arguments);
            });
        client = new AsyncClient(settings.concludeForFutures(),
            new AsyncClient.Links(scripted, new ScriptedInquiries(exchange), port, released::countDown));
    }

    private void beforePoll() {
        if (!steps.isEmpty()) {
            steps.remove().run();
        }
        if (isSequencing) {
            link.sequenceAll();
        }
    }

    private record Request(int site, long correlationId, long requiredSequence) {
    }

    private static final class QueryPort implements InquiryLink {
        private final BlockingQueue<Request> requests = new LinkedBlockingQueue<>();
        private final Queue<DirectBuffer> responses = new ArrayDeque<>();

        void respond(final Request request, final int result, final String text) {
            final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
            final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            responses.add(new UnsafeBuffer(buffer, 0, new StatePageEncoder()
                .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).correlationId(request.correlationId)
                .result(result).putBytes(bytes, 0, bytes.length).limit()));
        }

        @Override
        public int sites() {
            return 3;
        }

        @Override
        public int member(final int site) {
            return site;
        }

        @Override
        public boolean send(final int site, final DirectBuffer buffer, final int offset, final int length) {
            final StateRequestDecoder request =
                new StateRequestDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            return requests.add(new Request(site, request.correlationId(), request.requiredSequence()));
        }

        @Override
        public byte[] responseChannel() {
            return new byte[0];
        }

        @Override
        public int responseStream() {
            return 0;
        }

        @Override
        public int poll(final Listener listener) {
            final DirectBuffer response = responses.poll();
            if (null != response) {
                listener.onMessage(response, 0, response.capacity());
            }
            return 0;
        }

        @Override
        public void close() {
            responses.clear();
        }
    }
}
