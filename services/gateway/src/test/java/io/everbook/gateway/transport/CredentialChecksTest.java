package io.everbook.gateway.transport;

import io.everbook.api.ParticipantKey;
import io.everbook.site.access.NewKey;
import io.everbook.site.access.SecretDigest;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

class CredentialChecksTest {
    private static final String HERE = "127.0.0.1";

    private final BlockingQueue<Runnable> gateway = new LinkedBlockingQueue<>();
    private final ProofChecker checker = new ProofChecker(gateway::add);
    private final List<String> results = new ArrayList<>();

    @Test
    void shouldServeAddressesInTurnAndKeepPlacesForOthers() throws InterruptedException {
        final CheckQueue queue = new CheckQueue("checks", 1, 8, gateway::add);
        final CompletableFuture<Refusal> gate = new CompletableFuture<>();
        for (final String name : List.of("a1", "a2", "a3", "a4", "a5", "b1", "b2")) {
            queue.submit(name.substring(0, 1), gate::join, result(name));
        }
        gate.complete(null);

        assertThat(await(7)).containsExactly("a5 OVERLOAD", "a1", "b1", "a2", "b2", "a3", "a4");
    }

    @Test
    void shouldQueueAnAwaitedCheckWithoutAPlaceAndDropAbandonedOnes() throws InterruptedException {
        final CheckQueue queue = new CheckQueue("checks", 1, 2, gateway::add);
        final CompletableFuture<Refusal> gate = new CompletableFuture<>();
        final AtomicBoolean isOpen = new AtomicBoolean(true);
        queue.submit("a", gate::join, result("first"));
        for (int i = 1; i < CheckQueue.SWEEP_INTERVAL; i++) {
            queue.submit("a", isOpen::get, gate::join, result("closed"));
        }
        isOpen.set(false);
        queue.submit("a", () -> true, gate::join, result("cancel"));
        queue.submit("b", gate::join, result("other"));
        gate.complete(null);

        assertThat(await(CheckQueue.SWEEP_INTERVAL + 2).stream().distinct())
            .containsExactly("closed OVERLOAD", "first", "other", "cancel");
    }

    @Test
    void shouldDeliverTheResultsOfOneAddressInOrder() throws InterruptedException {
        final CheckQueue queue = new CheckQueue("checks", 2, 8, gateway::add);
        final CompletableFuture<Refusal> gate = new CompletableFuture<>();
        queue.submit("a", gate::join, result("slow"));
        queue.submit("a", () -> null, result("fast"));
        runNext();
        gate.complete(null);

        assertThat(await(2)).containsExactly("slow", "fast");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldAcceptAThousandPasswordsFromAnAddressThatAlsoSendsWrongOnes() throws InterruptedException {
        final List<NewKey> keys = Stream.generate(NewKey::secret).limit(1_000).toList();
        final String outdated = NewKey.secret().known();
        for (final NewKey key : keys) {
            check("wrong", outdated, "guess");
            check("right", key.known(), key.own());
        }

        assertThat(Collections.frequency(await(2_000), "right")).isEqualTo(1_000);
        assertThat(results).containsOnly("right", "wrong WRONG", "wrong THROTTLED");
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldKeepThePlaceOfAClientThatReconnectsAndRememberItsPassword() throws InterruptedException {
        final String digest = SecretDigest.slow("chosen");
        final String slower = "pbkdf2:1800000:00:" + "0".repeat(64);
        assertThat(digest).startsWith("pbkdf2:600000:");
        check("first", digest, "chosen");
        check("other", slower, "guess");
        check("again", digest, "chosen");
        await(2);
        check("later", digest, "chosen");
        check("guess", digest, "guess");

        assertThat(await(5)).containsExactly("first", "again", "later", "guess WRONG", "other WRONG");
    }

    @Test
    void shouldNeverVerifyAStoredKeyOfSmallOrder() throws InterruptedException {
        final byte[] constant = new byte[64];
        constant[0] = 1;
        checker.check(new ParticipantKey(1, 2, "api", "ed25519:01" + "0".repeat(62), 0, List.of(), "", 0), HERE,
            new CustomerAuthenticator.Proof(null, new byte[1], constant), result("constant"));

        assertThat(await(1)).containsExactly("constant WRONG");
    }

    private void check(final String name, final String digest, final String password) {
        checker.check(new ParticipantKey(1, 2, "fix", digest, 0, List.of(), "", 0), HERE,
            new CustomerAuthenticator.Proof(password, null, null), result(name));
    }

    private Consumer<Refusal> result(final String name) {
        return refusal -> results.add(refusal == null ? name : name + " " + refusal);
    }

    private List<String> await(final int count) throws InterruptedException {
        while (results.size() < count) {
            runNext();
        }
        return results;
    }

    private void runNext() throws InterruptedException {
        Objects.requireNonNull(gateway.poll(2, TimeUnit.MINUTES), "no check finished").run();
    }
}
