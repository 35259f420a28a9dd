package io.everbook.gateway.transport;

import io.everbook.api.KeyRight;
import io.everbook.api.ParticipantKey;
import io.everbook.engine.VenueView;
import io.everbook.gateway.state.ExchangeView;

import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Authenticates customers against the keys in the log and those in the gateway's configuration. It is used by the
 * gateway's thread; passwords and signatures are checked on other threads.
 */
public final class CustomerAuthenticator {
    private final ExchangeView exchange;
    private final Map<KeyName, ParticipantKey> configured = new HashMap<>();
    private final ProofChecker checker;

    /** What a customer presents: a password, or else a message and its signature. */
    public record Proof(String secret, byte[] message, byte[] signature) {
    }

    private record KeyName(int participant, String name) {
    }

    /** Delivers results through the executor, which must run them on the gateway's thread. */
    public CustomerAuthenticator(
        final ExchangeView exchange, final List<ParticipantKey> given, final Executor gateway) {
        this.exchange = exchange;
        checker = new ProofChecker(gateway);
        given.forEach(key -> configured.putIfAbsent(new KeyName(key.participant(), key.name()), key));
    }

    /** {@return the key of that name if it is authorised to trade in the session, otherwise null} */
    public ParticipantKey trader(final int session, final String name) {
        final VenueView.SessionTerms terms = exchange.view().session(session);
        final ParticipantKey key = terms == null ? null : find(terms.participant(), name);
        return key != null && key.has(KeyRight.TRADER) && key.opens(session, terms.participant(), terms.roles())
            ? key : null;
    }

    /** {@return the key of that name if it is authorised for the participant's drop copy, otherwise null} */
    public ParticipantKey reader(final int participant, final String name) {
        final ParticipantKey key = find(participant, name);
        return key != null && key.has(KeyRight.DROP_COPY) ? key : null;
    }

    /** Whether a key is still in force. */
    public boolean holds(final ParticipantKey key) {
        return key.equals(find(key.participant(), key.name()));
    }

    private ParticipantKey find(final int participant, final String name) {
        final ParticipantKey defined = exchange.view().key(participant, name);
        final ParticipantKey key = defined != null ? defined : configured.get(new KeyName(participant, name));
        return key == null || key.isExpired(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis())) ? null : key;
    }

    /** Checks a proof of a key, which may be null. The callback receives the refusal, or null on success. */
    public void verify(
        final ParticipantKey key, final String address, final Proof proof, final Consumer<Refusal> then) {
        checker.check(key, address, proof,
            refusal -> then.accept(refusal == null && !holds(key) ? Refusal.WRONG_KEY : refusal));
    }

    /** {@return the decoded signature, or no bytes if the text is not valid Base64} */
    public static byte[] signature(final String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (final IllegalArgumentException ex) {
            return new byte[0];
        }
    }
}
