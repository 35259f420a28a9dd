package io.everbook.site.state;

import io.aeron.exceptions.AeronEvent;
import io.everbook.logging.Log;
import org.junit.jupiter.api.Test;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

class SendFailuresTest {
    private static final InetSocketAddress LOG = new InetSocketAddress("10.0.0.2", 9002);
    private static final InetSocketAddress CONSENSUS = new InetSocketAddress("10.0.0.2", 9001);

    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private final List<Throwable> others = new ArrayList<>();
    private long nowNs;
    private final SendFailures failures =
        new SendFailures(others::add, Log.to(new PrintStream(log, true)), () -> nowNs);

    @Test
    void shouldTellOfAHostOnceWhenItBeginsAndOnceWhenItEnds() {
        for (int i = 0; i < 1_000; i++) {
            nowNs += TimeUnit.MILLISECONDS.toNanos(30);
            fail(i % 2 == 0 ? LOG : CONSENSUS);
        }
        failures.sending(LOG);
        assertThat(log.toString().lines()).singleElement().asString().contains("10.0.0.2", "No route to host");

        nowNs += TimeUnit.SECONDS.toNanos(2);
        failures.sending(LOG);
        failures.sending(CONSENSUS);
        assertThat(log.toString().lines()).hasSize(2).last().asString()
            .contains("10.0.0.2 are sent again; 1000 were lost in 29970 ms");
        assertThat(failures.count()).isEqualTo(1_000);
    }

    @Test
    void shouldFillNoLogWithHostsThatAStrangerNames() {
        for (int i = 0; i < 250; i++) {
            fail(new InetSocketAddress("10.0.1." + i, 1));
        }
        assertThat(log.toString().lines()).hasSize(16);
        assertThat(failures.count()).isEqualTo(250);
    }

    @Test
    void shouldLeaveOtherErrorsToOthers() {
        final Throwable other = new AeronEvent("something else");
        failures.onError(other);
        assertThat(others).containsExactly(other);
        assertThat(failures.count()).isZero();
    }

    private void fail(final InetSocketAddress to) {
        failures.sending(to);
        failures.onError(new AeronEvent(
            "failed to send datagram to " + to + ", cause: java.net.NoRouteToHostException: No route to host"));
    }
}
