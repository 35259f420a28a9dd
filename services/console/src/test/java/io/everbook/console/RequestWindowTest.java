package io.everbook.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.everbook.console.RequestWindow.Reason;
import io.everbook.console.RequestWindow.Requests;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RequestWindowTest {
    private static final Requests IDLE = new Requests(0, null, 0, List.of());

    private final RequestWindow window = new RequestWindow();

    @Test
    void shouldReportOnlyTheLastMinute() {
        assertThat(add(0, 1_000, 1_000, 1_000, 7)).isEqualTo(IDLE);
        assertThat(add(30, 1_099, 1_100, 1_100, 9))
            .isEqualTo(new Requests(100, 1_000L, 2, List.of(new Reason("THROTTLED", 2))));
        assertThat(add(70, 1_197, 1_200, 1_200, 9)).isEqualTo(new Requests(100, 500_000L, 0, List.of()));
        assertThat(add(80, 1_197, 1_200, 1_300, 9).p99Us()).isEqualTo(-1);
    }

    @Test
    void shouldStartAgainAfterARestart() {
        add(0, 1_000, 1_000, 1_000, 7);

        assertThat(add(1, 5, 5, 5, 0)).isEqualTo(IDLE);
        assertThat(window.add("everbook_history_ready 1.0", 2)).isNull();
    }

    private Requests add(final int second, final int fast, final int slow, final int all, final int throttled) {
        return window.add("""
            everbook_gateway_request_seconds_bucket{kind="order",protocol="fix",le="0.001"} %d
            everbook_gateway_request_seconds_bucket{kind="order",protocol="fix",le="0.5"} %d
            everbook_gateway_request_seconds_bucket{kind="order",protocol="fix",le="+Inf"} %d
            everbook_gateway_rejections_total{kind="order",protocol="fix",reason="THROTTLED"} %d.0
            """.formatted(fast, slow, all, throttled), TimeUnit.SECONDS.toNanos(second));
    }
}
