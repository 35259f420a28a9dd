package io.everbook.gateway.transport;

import io.everbook.api.ParticipantKey;
import io.everbook.gateway.proxy.Addresses;
import io.everbook.site.access.LogonThrottle;
import io.everbook.site.access.Networks;
import io.everbook.site.access.NewKey;
import io.everbook.site.access.Proofs;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * Checks passwords and signatures, and throttles addresses that send wrong ones. Signatures, cheap password checks and
 * slow password checks have separate queues. Once a key's password has been verified, its checks are cheap. It is used
 * by the gateway's thread.
 */
final class ProofChecker {
    private static final int THREADS = Math.max(2, Runtime.getRuntime().availableProcessors() - 1);
    private static final int SIGNATURES_MAX = 8_192;
    private static final int PASSWORDS_MAX = 32_768;
    private static final int CREDENTIALS_MAX = 65_536;
    /** Stands in for an unknown key, so that a signature takes as long to refuse. Its private key is discarded. */
    private static final Proofs DECOY = Proofs.parse("decoy", NewKey.pair().known());
    /** By stored proof. It outlives a gateway's rebuild after a promotion, which is when all customers reconnect. */
    private static final Map<String, Credential> CREDENTIALS = new LinkedHashMap<>(16, 0.75f, true);

    private final LogonThrottle signatureThrottle = new LogonThrottle(100, 20);
    private final LogonThrottle passwordThrottle = new LogonThrottle(10, 1);
    private final Map<Attempt, List<Consumer<Refusal>>> repeats = new HashMap<>();
    private final CheckQueue signatures;
    private final CheckQueue cheapPasswords;
    private final CheckQueue slowPasswords;
    private final Executor gateway;
    private int repeatCount;

    /** The parsed form of a key, which remembers a verified password. */
    private record Credential(Proofs proofs, AtomicBoolean hasLastCheckFailed) {
    }

    private record Attempt(Credential credential, String source, ByteBuffer passwordHash) {
    }

    ProofChecker(final Executor gateway) {
        this.gateway = gateway;
        signatures = new CheckQueue("gateway-signatures", THREADS, SIGNATURES_MAX, gateway);
        cheapPasswords = new CheckQueue("gateway-passwords", THREADS, PASSWORDS_MAX, gateway);
        slowPasswords = new CheckQueue("gateway-slow-passwords", THREADS, PASSWORDS_MAX, gateway);
    }

    /** The key may be null. The callback receives null on success. */
    void check(
        final ParticipantKey key, final String address, final CustomerAuthenticator.Proof proof,
        final Consumer<Refusal> then) {
        final String source = Addresses.group(address) + ":0";
        final Credential credential = key != null && Networks.hold(key.networks(), address + ":0") ? credential(key)
            : new Credential(DECOY, new AtomicBoolean(true));
        if (proof.secret() == null) {
            final Predicate<Proofs> isProven = proofs -> proofs.hasSigned(proof.message(), proof.signature());
            if (proof.isAwaited() == null) {
                signatures.submit(source, () -> evaluate(signatureThrottle, source, credential, isProven), then);
            } else {
                // Anyone at the address can make the key's last check fail, so the throttle would lock its owner out.
                signatures.submit(
                    source, proof.isAwaited(), () -> examine(signatureThrottle, source, credential, isProven), then);
            }
            return;
        }
        final byte[] password = proof.secret().getBytes(ISO_8859_1);
        final Supplier<Refusal> work =
            () -> evaluate(passwordThrottle, source, credential, proofs -> proofs.hasSecret(password));
        if (credential.proofs().isCheapToCheck()) {
            cheapPasswords.submit(source, work, then);
        } else {
            checkSlowly(new Attempt(credential, source, ByteBuffer.wrap(Proofs.sha256(password, 0))), work, then);
        }
    }

    private static synchronized Credential credential(final ParticipantKey key) {
        if (CREDENTIALS.size() > CREDENTIALS_MAX) {
            CREDENTIALS.remove(CREDENTIALS.keySet().iterator().next());
        }
        return CREDENTIALS.computeIfAbsent(
            key.proof(), text -> new Credential(Proofs.of(key), new AtomicBoolean()));
    }

    /** A client that timed out and reconnected joins its earlier check, and so keeps its place in the queue. */
    private void checkSlowly(final Attempt attempt, final Supplier<Refusal> work, final Consumer<Refusal> then) {
        final List<Consumer<Refusal>> joined = repeats.putIfAbsent(attempt, new ArrayList<>());
        if (joined == null) {
            slowPasswords.submit(attempt.source(), work, refusal -> {
                for (final Consumer<Refusal> repeat : repeats.remove(attempt)) {
                    repeatCount--;
                    gateway.execute(() -> repeat.accept(refusal));
                }
                then.accept(refusal);
            });
        } else if (repeatCount < PASSWORDS_MAX) {
            repeatCount++;
            joined.add(then);
        } else {
            slowPasswords.submit(attempt.source(), work, then);
        }
    }

    /** Runs on any thread. */
    private static Refusal evaluate(
        final LogonThrottle throttle, final String source, final Credential credential,
        final Predicate<Proofs> isProven) {
        return isThrottled(throttle, source, credential) ? Refusal.THROTTLED
            : examine(throttle, source, credential, isProven);
    }

    private static Refusal examine(
        final LogonThrottle throttle, final String source, final Credential credential,
        final Predicate<Proofs> isProven) {
        final boolean isRight = isProven.test(credential.proofs());
        credential.hasLastCheckFailed().set(!isRight);
        if (isRight) {
            return null;
        }
        // The refusal depends on the address alone, or the throttle would show which keys exist.
        if (!throttle.allows(source, System.nanoTime())) {
            return Refusal.THROTTLED;
        }
        throttle.failed(source, System.nanoTime());
        return Refusal.WRONG;
    }

    /** Only keys that fail are throttled, so a misconfigured client does not lock out others at its address. */
    private static boolean isThrottled(final LogonThrottle throttle, final String source, final Credential credential) {
        return credential.hasLastCheckFailed().get() && !throttle.allows(source, System.nanoTime());
    }
}
