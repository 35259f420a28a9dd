package io.everbook.site.access;

import io.everbook.api.ParticipantKey;
import io.everbook.client.Credentials;
import io.everbook.engine.Genesis;
import io.everbook.site.validation.TokenBucket;
import org.agrona.collections.Int2ObjectHashMap;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Checks claims at one door, against the keys of the log and then the configuration, and slows down an address whose
 * claims are wrong. Secrets can be guessed: ten at once, then one a second. Signatures can't, and a program that goes
 * on trying a revoked key shall not hold up its neighbours: a hundred, then twenty.
 *
 * <p>One thread asks. A check may take a tenth of a second, and can be left to another.
 */
public final class CredentialVerifier {
    private static final int WAITING_MAX = 4_096;
    private static final long IDLE_S = 10;

    private final LogonThrottle secrets = new LogonThrottle(10, 1);
    private final LogonThrottle signatures = new LogonThrottle(100, 20);
    private final Int2ObjectHashMap<Questions> questions = new Int2ObjectHashMap<>();
    private final ToIntFunction<Claim> configured;
    private final Supplier<Keyring> keyring;
    private final Executor checks;

    /**
     * What a check came to.
     *
     * @param key     that was shown and is in force; null if refused.
     * @param refusal why not.
     */
    public record Verdict(ParticipantKey key, String refusal) {
        /** Not looked at; it may be shown again. */
        public static final Verdict LATER = new Verdict(null, "too many wrong credentials came from this address");
        private static final Verdict WRONG = new Verdict(null, "wrong credentials");
    }

    private record Questions(int perSecond, TokenBucket left) {
    }

    /** The configuration answers whose a claim is, 0 if nobody's. */
    public CredentialVerifier(
        final ToIntFunction<Claim> configured, final Supplier<Keyring> keyring, final Executor checks) {
        this.configured = configured;
        this.keyring = keyring;
        this.checks = checks;
    }

    /** {@return one thread for checks, which ends when nobody comes} */
    public static Executor thread(final String name) {
        return new ThreadPoolExecutor(0, 1, IDLE_S, TimeUnit.SECONDS, new LinkedBlockingQueue<>(WAITING_MAX), check -> {
            final Thread thread = new Thread(check, name);
            thread.setDaemon(true);
            return thread;
        });
    }

    /** {@return who may come in now} */
    public Keyring keyring() {
        return keyring.get();
    }

    /** Whether a claim from address:port would be looked at now. */
    public boolean allows(final Claim claim, final String source, final long timeNs) {
        return brakeOf(claim).allows(source, timeNs);
    }

    private LogonThrottle brakeOf(final Claim claim) {
        return claim.isSigned() ? signatures : secrets;
    }

    /** Checks a logon from address:port, at a time since the epoch. */
    public CompletableFuture<Verdict> logon(final Claim claim, final String source, final long timeNs) {
        return check(claim, source, timeNs, () -> judge(claim, timeNs, source, source));
    }

    /** Checks a request from address:port, whose answers go to a channel. */
    public CompletableFuture<Verdict> request(
        final Claim claim, final String source, final String channel, final long timeNs) {
        final String endpoint = Credentials.endpoint(channel);
        return check(claim, source, timeNs,
            () -> claim.isFor(endpoint) ? judge(claim, timeNs, source, endpoint) : Verdict.WRONG);
    }

    /** Counts a participant's question, if its quota leaves one. */
    public boolean mayAsk(final int participant, final long nowNs) {
        final int perSecond = keyring().quota(participant).questions();
        if (perSecond == 0) {
            return true;
        }
        if (!questions.containsKey(participant) || questions.get(participant).perSecond() != perSecond) {
            questions.put(participant, new Questions(perSecond, new TokenBucket(perSecond, perSecond)));
        }
        return questions.get(participant).left().take(nowNs);
    }

    /** The brake is asked again when a claim's turn comes: a thousand guesses may have come before the first failed. */
    private CompletableFuture<Verdict> check(
        final Claim claim, final String source, final long timeNs, final Supplier<Verdict> judge) {
        final LogonThrottle brake = brakeOf(claim);
        if (!brake.allows(source, timeNs)) {
            return CompletableFuture.completedFuture(Verdict.LATER);
        }
        try {
            return CompletableFuture.supplyAsync(() -> braked(brake, source, timeNs, judge), checks)
                .exceptionally(ex -> new Verdict(null, "the credentials cannot be checked: " + ex));
        } catch (final RejectedExecutionException full) {
            return CompletableFuture.completedFuture(Verdict.LATER);
        }
    }

    private static Verdict braked(
        final LogonThrottle brake, final String source, final long timeNs, final Supplier<Verdict> judge) {
        final Verdict verdict = brake.allows(source, timeNs) ? judge.get() : Verdict.LATER;
        if (verdict.key() == null) {
            brake.failed(source, timeNs);
        }
        return verdict;
    }

    private Verdict judge(final Claim claim, final long timeNs, final String source, final String answeredAt) {
        final Keyring keys = keyring();
        final ParticipantKey defined = keys.find(claim);
        final ParticipantKey key = defined == null ? ParticipantKey.configured(configured.applyAsInt(claim)) : defined;
        if (key.participant() == 0) {
            return Verdict.WRONG;
        }
        if (key.participant() != Genesis.SITES && !keys.holds(key, timeNs)) {
            return keys == Keyring.UNKNOWN ? new Verdict(null, "the site does not yet know which keys are revoked")
                : refuse(key, key.isExpired(timeNs) ? "has expired" : "is revoked");
        }
        return Networks.hold(key.networks(), source) && Networks.hold(key.networks(), answeredAt)
            ? new Verdict(key, null) : refuse(key, "is accepted only from " + key.networks());
    }

    private static Verdict refuse(final ParticipantKey key, final String why) {
        return new Verdict(null, "the key " + key.name() + " of participant " + key.participant() + " " + why);
    }
}
