package io.everbook.site.access;

import io.everbook.api.ParticipantKey;
import io.everbook.client.Credentials;
import io.everbook.engine.Genesis;
import io.everbook.site.aeron.validation.TokenBucket;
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
 * Verifies the credentials that arrive at one port, first against the keys in the log and then against the
 * configuration, and throttles addresses whose attempts fail. Secrets can be guessed, so an address may fail ten times
 * and then once per second. Signatures cannot be guessed, and a program that retries a revoked key should not lock out
 * others at its address, so their limit is a hundred and then twenty per second.
 *
 * <p>One thread calls the verifier. Checks can be slow, and can run on another thread.
 */
public final class CredentialVerifier {
    private static final int WAITING_MAX = 4_096;
    private static final long IDLE_S = 10;

    private final LogonThrottle secrets = new LogonThrottle(10, 1);
    private final LogonThrottle signatures = new LogonThrottle(100, 20);
    private final Int2ObjectHashMap<QueryQuota> questions = new Int2ObjectHashMap<>();
    private final Int2ObjectHashMap<QueryQuota> pages = new Int2ObjectHashMap<>();
    private final ToIntFunction<Claim> configured;
    private final Supplier<Keyring> keyring;
    private final Executor checks;

    /**
     * The result of a check.
     *
     * @param key the valid key that was presented, or null if the claim was refused.
     * @param refusal the reason for a refusal.
     */
    public record Verdict(ParticipantKey key, String refusal) {
        /** The claim was throttled without being checked, and may be presented again. */
        public static final Verdict LATER = new Verdict(null, "too many wrong credentials came from this address");
        private static final Verdict WRONG = new Verdict(null, "wrong credentials");
    }

    private record QueryQuota(int perSecond, TokenBucket left) {
    }

    /** Creates a verifier. {@code configured} maps a claim to a configured participant, or to 0. */
    public CredentialVerifier(
        final ToIntFunction<Claim> configured, final Supplier<Keyring> keyring, final Executor checks) {
        this.configured = configured;
        this.keyring = keyring;
        this.checks = checks;
    }

    /** {@return an executor for checks, whose single thread ends when it is idle} */
    public static Executor thread(final String name) {
        return new ThreadPoolExecutor(0, 1, IDLE_S, TimeUnit.SECONDS, new LinkedBlockingQueue<>(WAITING_MAX), check -> {
            final Thread thread = new Thread(check, name);
            thread.setDaemon(true);
            return thread;
        });
    }

    /** {@return the keys in force} */
    public Keyring keyring() {
        return keyring.get();
    }

    /** Whether the throttle currently allows a claim from this address:port. */
    public boolean allows(final Claim claim, final String source, final long timeNs) {
        return throttleOf(claim).allows(source, timeNs);
    }

    private LogonThrottle throttleOf(final Claim claim) {
        return claim.isSigned() ? signatures : secrets;
    }

    /** Checks a logon from address:port, at a time since the epoch. */
    public CompletableFuture<Verdict> logon(final Claim claim, final String source, final long timeNs) {
        return check(claim, source, timeNs, () -> evaluate(claim, timeNs, source, source));
    }

    /** Checks a request from address:port, whose answers go to a channel. */
    public CompletableFuture<Verdict> request(
        final Claim claim, final String source, final String channel, final long timeNs) {
        final String endpoint = Credentials.endpoint(channel);
        return check(claim, source, timeNs,
            () -> claim.isFor(endpoint) ? evaluate(claim, timeNs, source, endpoint) : Verdict.WRONG);
    }

    /** Charges one query to the participant's quota, and returns false if the quota is exhausted. */
    public boolean mayAsk(final int participant, final long nowNs) {
        return charge(questions, participant, nowNs);
    }

    /** Charges one page of the engine's state. Pages count separately, so that they cannot delay missed events. */
    public boolean mayRead(final int participant, final long nowNs) {
        return charge(pages, participant, nowNs);
    }

    private boolean charge(final Int2ObjectHashMap<QueryQuota> quotas, final int participant, final long nowNs) {
        final int perSecond = keyring().quota(participant).questions();
        if (perSecond == 0) {
            return true;
        }
        if (!quotas.containsKey(participant) || quotas.get(participant).perSecond() != perSecond) {
            quotas.put(participant, new QueryQuota(perSecond, new TokenBucket(perSecond, perSecond)));
        }
        return quotas.get(participant).left().take(nowNs);
    }

    /** The throttle is consulted again before each check, since many guesses can queue up before the first fails. */
    private CompletableFuture<Verdict> check(
        final Claim claim, final String source, final long timeNs, final Supplier<Verdict> judge) {
        final LogonThrottle throttle = throttleOf(claim);
        if (!throttle.allows(source, timeNs)) {
            return CompletableFuture.completedFuture(Verdict.LATER);
        }
        try {
            return CompletableFuture.supplyAsync(() -> throttled(throttle, source, timeNs, judge), checks)
                .exceptionally(ex -> new Verdict(null, "the credentials cannot be checked: " + ex));
        } catch (final RejectedExecutionException full) {
            return CompletableFuture.completedFuture(Verdict.LATER);
        }
    }

    private static Verdict throttled(
        final LogonThrottle throttle, final String source, final long timeNs, final Supplier<Verdict> judge) {
        final Verdict verdict = throttle.allows(source, timeNs) ? judge.get() : Verdict.LATER;
        if (verdict.key() == null) {
            throttle.failed(source, timeNs);
        }
        return verdict;
    }

    private Verdict evaluate(final Claim claim, final long timeNs, final String source, final String answeredAt) {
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
