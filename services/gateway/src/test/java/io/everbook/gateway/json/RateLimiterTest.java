package io.everbook.gateway.json;

import org.junit.jupiter.api.Test;

import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class RateLimiterTest {
    @Test
    void shouldForgetTheLeastRecentlyActiveUserWhenItIsFull() {
        final RateLimiter<Integer> limiter = new RateLimiter<>("ORDERS", 1, TimeUnit.MINUTES, 1, () -> 0);
        final IntConsumer take = user -> limiter.take(user, 1, ApiError.TOO_MANY_ORDERS, "limited");
        IntStream.range(0, RateLimiter.USERS_MAX).forEach(take);
        assertThatThrownBy(() -> take.accept(0)).hasMessage("limited");
        take.accept(-1);

        assertThat(Stream.of(-1, 0, 1, 2).map(limiter::used)).containsExactly(1, 1, 0, 1);
    }
}
