package io.everbook.gateway.door;

import io.everbook.api.KeyRight;
import io.everbook.api.ParticipantKey;
import io.everbook.engine.VenueView;
import io.everbook.gateway.venue.Venue;
import io.everbook.site.access.CredentialVerifier;
import io.everbook.site.access.LogonBrake;
import io.everbook.site.access.Networks;
import io.everbook.site.access.Proofs;

import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * Checks who customers are, against the keys of the log and those that the gateway was given. Proofs are checked on
 * other threads, and an address whose proofs are wrong is slowed down.
 */
public final class Customers {
    private final Executor signatures = CredentialVerifier.thread("gateway-signatures");
    private final Executor secrets = CredentialVerifier.thread("gateway-secrets");
    private final LogonBrake signatureBrake = new LogonBrake(100, 20);
    private final LogonBrake secretBrake = new LogonBrake(10, 1);
    private final Map<String, Proofs> proofs = new HashMap<>();
    private final Venue venue;
    private final List<ParticipantKey> given;
    private final Executor gateway;

    /** What somebody shows: a secret, or else a signature of a message. */
    public record Proof(String secret, byte[] message, byte[] signature) {
    }

    /** Answers on the gateway's thread. */
    public Customers(final Venue venue, final List<ParticipantKey> given, final Executor gateway) {
        this.venue = venue;
        this.given = given;
        this.gateway = gateway;
    }

    /** {@return the key of that name, if it opens the session for trading; else null} */
    public ParticipantKey trader(final int session, final String name) {
        final VenueView.SessionTerms terms = venue.view().session(session);
        final ParticipantKey key = terms == null ? null : find(terms.participant(), name);
        return key != null && key.has(KeyRight.TRADER) && key.opens(session, terms.participant(), terms.roles())
            ? key : null;
    }

    /** {@return the key of that name, if it shows the participant's drop copy; else null} */
    public ParticipantKey reader(final int participant, final String name) {
        final ParticipantKey key = find(participant, name);
        return key != null && key.has(KeyRight.DROP_COPY) ? key : null;
    }

    /** Whether a key is still in force. */
    public boolean holds(final ParticipantKey key) {
        return key.equals(find(key.participant(), key.name()));
    }

    private ParticipantKey find(final int participant, final String name) {
        final ParticipantKey defined = venue.view().key(participant, name);
        final ParticipantKey key = defined != null ? defined : given.stream()
            .filter(each -> each.participant() == participant && each.name().equals(name)).findAny().orElse(null);
        return key == null || key.isExpired(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis())) ? null : key;
    }

    /** Tells later why a proof of a key, which may be null, is refused; null if it isn't. */
    public void check(final ParticipantKey key, final String address, final Proof proof, final Consumer<String> then) {
        verify(key, address, proof, refusal -> then.accept(refusal == null ? null : refusal.text()));
    }

    /** Checks a proof of a key, which may be null. The callback receives the refusal, or null on success. */
    public void verify(
        final ParticipantKey key, final String address, final Proof proof, final Consumer<Refusal> then) {
        final boolean isSigned = proof.secret() == null;
        final LogonBrake brake = isSigned ? signatureBrake : secretBrake;
        final Proofs known = key == null ? Proofs.NONE
            : proofs.computeIfAbsent(key.proof(), text -> Proofs.parse(key.name(), text));
        final boolean isFromThere = key != null && Networks.hold(key.networks(), address + ":0");
        try {
            (isSigned ? signatures : secrets).execute(() -> {
                final Refusal refusal = judge(brake, address + ":0", isFromThere ? known : Proofs.NONE, proof);
                gateway.execute(() -> then.accept(refusal == null && !holds(key) ? Refusal.WRONG_KEY : refusal));
            });
        } catch (final RejectedExecutionException full) {
            then.accept(Refusal.OVERLOAD);
        }
    }

    private static Refusal judge(final LogonBrake brake, final String source, final Proofs known, final Proof proof) {
        if (!brake.allows(source, System.nanoTime())) {
            return Refusal.THROTTLED;
        }
        if (proof.secret() == null ? known.hasSigned(proof.message(), proof.signature())
            : known.hasSecret(proof.secret().getBytes(ISO_8859_1))) {
            return null;
        }
        brake.failed(source, System.nanoTime());
        return known == Proofs.NONE ? Refusal.WRONG_KEY : Refusal.WRONG_PROOF;
    }

    /** {@return the bytes of a signature in Base64; none where it is no such text} */
    public static byte[] signature(final String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (final IllegalArgumentException ex) {
            return new byte[0];
        }
    }
}
