package io.everbook.client.connection;

import io.everbook.api.EverbookException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Host names with a resolver that blocks until the test gives it an answer.
 */
@Timeout(60)
class HostNamesTest {
    private final BlockingQueue<String[]> answers = new SynchronousQueue<>();
    private final HostNames names = new HostNames(this::lookUp, Duration.ofMillis(1), Duration.ofMillis(100));
    private volatile Thread resolver;

    @AfterEach
    void stop() {
        if (resolver != null) {
            resolver.interrupt();
        }
    }

    @Test
    void shouldNotWaitForAResolverThatHangs() {
        assertThat(names.address("a.test")).isEqualTo(HostNames.UNKNOWN);
        assertThat(names.await(Stream.of("a.test:9000", "10.0.0.1:9000"))).containsExactly("a.test");
        assertThatThrownBy(() -> names.require("a.test")).hasMessageContaining("cannot resolve the host name a.test");
    }

    @Test
    void shouldFollowANewAddressAndKeepItWhileLookupsFail() throws InterruptedException {
        names.address("a.test");
        answer("127.0.0.5");
        assertThat(names.literal("a.test:9000")).isEqualTo("127.0.0.5:9000");
        answer("::1");
        answer();

        assertThat(names.literal("a.test:9000")).isEqualTo("[0:0:0:0:0:0:0:1]:9000");
        assertThat(names.changes()).isEqualTo(2);
    }

    @Test
    void shouldKeepItsAddressAmongSeveralAndPreferIpv4() throws InterruptedException {
        names.address("a.test");
        answer("::1", "127.0.0.5", "127.0.0.6");
        answer("127.0.0.6", "127.0.0.5");

        assertThat(names.require("a.test")).isEqualTo("127.0.0.5");
    }

    @Test
    void shouldNeverLookUpWhatIsNoName() {
        assertThat(Stream.of("10.0.0.1", "[::1]", "fd00::1").map(names::require))
            .containsExactly("10.0.0.1", "[::1]", "[fd00::1]");
        assertThat(names.socketAddress("[::1]:9").getAddress().isLoopbackAddress()).isTrue();
        assertThatThrownBy(() -> names.address("10.0.0.256")).isInstanceOf(EverbookException.class);
        assertThat(resolver).isNull();
    }

    /** The second lookup begins only after the first has taken effect. */
    private void answer(final String... addresses) throws InterruptedException {
        answers.put(addresses);
        answers.put(addresses);
    }

    private InetAddress[] lookUp(final String name) throws UnknownHostException {
        resolver = Thread.currentThread();
        try {
            final InetAddress[] found = Stream.of(answers.take()).map(names::address).toArray(InetAddress[]::new);
            if (found.length > 0) {
                return found;
            }
        } catch (final InterruptedException ex) {
            Thread.currentThread().interrupt();
        }
        throw new UnknownHostException(name);
    }
}
