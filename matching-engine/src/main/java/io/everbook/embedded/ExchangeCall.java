package io.everbook.embedded;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A request from another thread to run a function on the exchange's thread. */
final class ExchangeCall<T> implements Request {
    private final CompletableFuture<T> answer;
    private final EmbeddedExchange exchange;
    private final ExchangeAgent agent;
    private final Function<? super EmbeddedExchange, T> question;
    private T result;
    private Throwable failure;

    ExchangeCall(
        final EmbeddedExchange exchange,
        final ExchangeAgent agent,
        final Function<? super EmbeddedExchange, T> question) {
        this.exchange = exchange;
        this.agent = agent;
        this.question = question;
        answer = agent.newFuture();
    }

    CompletableFuture<T> future() {
        return answer;
    }

    @Override
    public void run() {
        try {
            result = question.apply(exchange);
        } catch (final Throwable t) {
            failure = t;
        }
        agent.answered(this);
    }

    @Override
    public void answer() {
        if (failure == null) {
            answer.complete(result);
        } else {
            answer.completeExceptionally(failure);
        }
    }

    @Override
    public void refuse(final RuntimeException reason) {
        answer.completeExceptionally(reason);
    }
}
