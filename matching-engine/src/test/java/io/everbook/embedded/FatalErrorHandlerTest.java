package io.everbook.embedded;

import io.everbook.api.Command;
import io.everbook.api.DefineInstrument;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class FatalErrorHandlerTest {
    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldLetTheHandlerCloseAFailedExchangeSoThatItCanBeReopened(final boolean hasOwnThread) {
        final RuntimeException fault = new IllegalStateException("injected");
        final AtomicBoolean isBroken = new AtomicBoolean();
        final AtomicReference<EmbeddedExchange> opened = new AtomicReference<>();
        final CompletableFuture<Throwable> handled = new CompletableFuture<>();
        final EmbeddedConfig config = EmbeddedConfig.builder().directory(directory).stopPoints((point, sequence) -> {
            if (point == StopPoint.BEFORE_APPEND && isBroken.getAndSet(false)) {
                throw fault;
            }
        }).onFatalError(cause -> {
            opened.get().close();
            handled.complete(cause);
        }).conclude();
        opened.set(EmbeddedExchange.open(config));
        final Consumer<Command<?>> operator = operator(opened.get(), hasOwnThread);
        operator.accept(new DefineInstrument().instrument(1).tickSize(1).lotSize(1));

        isBroken.set(true);
        assertThatThrownBy(() -> operator.accept(new DefineInstrument().instrument(2).tickSize(1).lotSize(1)))
            .hasStackTraceContaining("injected");

        assertThat(handled).succeedsWithin(Duration.ofSeconds(30)).isSameAs(fault);
        try (EmbeddedExchange again = EmbeddedExchange.open(config)) {
            assertThat(again.book(1)).isNotNull();
            assertThat(again.book(2)).isNull();
        }
    }

    private static Consumer<Command<?>> operator(final EmbeddedExchange exchange, final boolean hasOwnThread) {
        return hasOwnThread
            ? command -> exchange.submitter(1).submit(command).join()
            : exchange.logon(1, EmbeddedConfig.NO_LISTENER)::submit;
    }
}
