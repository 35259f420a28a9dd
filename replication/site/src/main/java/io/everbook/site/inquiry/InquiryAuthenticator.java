package io.everbook.site.inquiry;

import io.everbook.api.EverbookException;
import io.everbook.api.KeyRight;
import io.everbook.api.ParticipantKey;
import io.everbook.api.internal.NamedFields;
import io.everbook.engine.Genesis;
import io.everbook.protocol.MessageHeaderDecoder;
import io.everbook.protocol.ReturnAddressDecoder;
import io.everbook.site.Agreement;
import io.everbook.site.SiteClock;
import io.everbook.site.SiteConfig;
import io.everbook.site.access.Claim;
import io.everbook.site.access.CredentialVerifier;
import io.everbook.site.access.Keyring;
import io.everbook.site.aeron.validation.MessageShape;
import io.everbook.site.aeron.validation.Refusals;
import io.everbook.site.query.Topics;
import io.everbook.site.state.SiteState;
import org.agrona.DirectBuffer;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Authenticates and authorises requests at the inquiry port. Credentials are verified on a separate thread, because the
 * inquiry thread also monitors the site.
 */
final class InquiryAuthenticator {
    private static final MessageShape ADDRESS = MessageShape.of(ReturnAddressDecoder.class);
    private static final int VERIFIED_MAX = 1_024;

    private final Queue<Runnable> checked = new ConcurrentLinkedQueue<>();
    private final Map<Requester, Verified> verified = new LinkedHashMap<>();
    private final SiteConfig config;
    private final SiteClock clock;
    private final Refusals refusals;
    private final CredentialVerifier verifier;

    private record Requester(String source, String channel, ByteBuffer credentials) {
    }

    private record Verified(ParticipantKey key, Keyring keyring) {
    }

    InquiryAuthenticator(
        final SiteConfig config, final SiteState state, final SiteClock clock, final Refusals refusals) {
        this.config = config;
        this.clock = clock;
        this.refusals = refusals;
        verifier =
            new CredentialVerifier(config.participants()::authenticate, state::keyring,
                CredentialVerifier.thread("inquirers"));
    }

    /** Continues the requests whose checks have completed. */
    int poll() {
        final Runnable next = checked.poll();
        if (next != null) {
            try {
                next.run();
            } catch (final Throwable ex) {
                refusals.add(ex);
            }
        }
        return next == null ? 0 : 1;
    }

    /** Returns the credentials after a status request; empty if no ReturnAddress follows it. */
    static byte[] credentials(final DirectBuffer buffer, final int offset, final int length) {
        if (ADDRESS.measure(buffer, offset, length) == MessageShape.REFUSED) {
            return new byte[0];
        }
        final ReturnAddressDecoder address =
            new ReturnAddressDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
        address.skipResponseChannel();
        final byte[] credentials = new byte[address.credentialsLength()];
        address.getCredentials(credentials, 0, credentials.length);
        return credentials;
    }

    /** Returns the generation that follows a replay request, or the first generation if none does. */
    static int generation(final DirectBuffer buffer, final int offset, final int length) {
        return ADDRESS.measure(buffer, offset, length) == MessageShape.REFUSED ? 0
            : NamedFields.generation(
                new ReturnAddressDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()));
    }

    /** Returns the operator's key in an admin request, or null if it carries no personal key. */
    CompletableFuture<ParticipantKey> person(final String source, final String channel, final byte[] credentials) {
        return credentials.length == 0 ? CompletableFuture.completedFuture(null)
            : verifier.request(Claim.of(credentials), source, channel, clock.readNs())
                .thenApply(InquiryAuthenticator::personalKey);
    }

    private static ParticipantKey personalKey(final CredentialVerifier.Verdict verdict) {
        final ParticipantKey key = verdict.key();
        if (key == null || key.participant() != Genesis.OPERATOR_PARTICIPANT || !key.has(KeyRight.SYSTEM)) {
            throw new EverbookException(key == null ? verdict.refusal() : "the request requires a SYSTEM key of the"
                + " operator");
        }
        return key.id() == 0 ? null : key;
    }

    /** Sends the status, at once or after a key check. Before logic version 3 it needs no key. */
    void status(final String source, final String channel, final byte[] credentials, final Runnable tell) {
        final Claim claim = Claim.of(credentials);
        if (verifier.keyring() == Keyring.NONE || Agreement.isAtSite(config, channel)
            || verifier.allows(claim, source, clock.readNs()) && isOfSites(credentials, channel)) {
            tell.run();
        } else {
            verifier.request(claim, source, channel, clock.readNs())
                .thenAccept(verdict -> checked.add(() -> status(source, verdict, tell)));
        }
    }

    private boolean isOfSites(final byte[] credentials, final String channel) {
        return config.clusterSecret().proves(channel.getBytes(StandardCharsets.US_ASCII), credentials);
    }

    private void status(final String source, final CredentialVerifier.Verdict verdict, final Runnable tell) {
        if (verdict.key() != null && verdict.key().has(KeyRight.STATUS)) {
            tell.run();
        } else {
            refusals.add(verdict.key() == null ? verdict.refusal() : "the key is not authorised to query the status",
                source);
        }
    }

    /** Starts a copy once the key is verified and authorised to read the journal. */
    void copy(final String source, final CopyRequest request, final Runnable begin) {
        verifier.request(Claim.of(request.credentials()), source, request.responseChannel(), clock.readNs())
            .thenAccept(verdict -> checked.add(verdict.key() != null && verdict.key().has(KeyRight.JOURNAL) ? begin
                : () -> refusals.add(verdict.key() == null ? verdict.refusal() : "the key is not authorised to read"
                    + " the journal", source)));
    }

    /**
     * Serves or refuses a query of the engine's state once its key is checked. A throttled one gets no response.
     *
     * <p>Checking a signature takes far longer than reading a page, and would delay all other checks. A requester's key
     * is therefore remembered until it expires or the keyring changes.
     */
    void state(
        final String source,
        final StateRequest request,
        final Consumer<ParticipantKey> serve,
        final Consumer<String> refuse) {
        final Requester requester =
            new Requester(source, request.responseChannel(), ByteBuffer.wrap(request.credentials()));
        final Keyring keyring = verifier.keyring();
        final Verified known = verified.get(requester);
        if (known != null && known.keyring == keyring && keyring.holds(known.key, clock.readNs())
            && Topics.allows(known.key, request.topic())) {
            serve.accept(known.key);
            return;
        }
        final Thread inquiries = Thread.currentThread();
        verifier.request(Claim.of(request.credentials()), source, request.responseChannel(), clock.readNs())
            .thenAccept(verdict -> checked.add(() -> {
                if (verdict.key() != null && Topics.allows(verdict.key(), request.topic())) {
                    remember(requester, new Verified(verdict.key(), keyring));
                    serve.accept(verdict.key());
                } else {
                    refuseState(source, verdict, refuse);
                }
            })).thenRun(() -> LockSupport.unpark(inquiries));
    }

    private void remember(final Requester requester, final Verified key) {
        verified.put(requester, key);
        if (verified.size() > VERIFIED_MAX) {
            verified.remove(verified.keySet().iterator().next());
        }
    }

    private void refuseState(
        final String source, final CredentialVerifier.Verdict verdict, final Consumer<String> refuse) {
        final String refusal = verdict.key() == null ? verdict.refusal() : "it requires a key of the operator"
            + " (participant 1) with the right SYSTEM or, except for the venue's definitions, MARKET_OPS";
        refusals.add(refusal, source);
        if (verdict != CredentialVerifier.Verdict.LATER) {
            refuse.accept(verdict.key() == null ? "the credentials are wrong or no longer valid" : refusal);
        }
    }

    /** Charges one page to a participant's quota, and returns false if the quota is exhausted. */
    boolean mayRead(final int participant) {
        return verifier.mayRead(participant, System.nanoTime());
    }

    /** Whether a replay request may be checked now. Otherwise it is counted as refused. */
    boolean admits(final String source, final ReplayRequest request) {
        final boolean isAllowed = verifier.allows(Claim.of(request.credentials()), source, clock.readNs());
        if (!isAllowed) {
            refusals.add(CredentialVerifier.Verdict.LATER.refusal(), source);
        }
        return isAllowed;
    }

    /** Starts checking a replay request. The supplier returns null until the check is done and the quota allows it. */
    Supplier<CredentialVerifier.Verdict> replay(final String source, final ReplayRequest request) {
        final CompletableFuture<CredentialVerifier.Verdict> check =
            verifier.request(Claim.of(request.credentials()), source, request.responseChannel(), clock.readNs());
        return () -> check.isDone() ? counted(source, check.join()) : null;
    }

    private CredentialVerifier.Verdict counted(final String source, final CredentialVerifier.Verdict verdict) {
        if (verdict.key() == null) {
            refusals.add(verdict.refusal(), source);
            return verdict;
        }
        return verifier.mayAsk(verdict.key().participant(), System.nanoTime()) ? verdict : null;
    }
}
