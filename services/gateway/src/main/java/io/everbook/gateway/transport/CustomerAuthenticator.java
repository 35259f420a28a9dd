package io.everbook.gateway.transport;

import io.everbook.api.KeyRight;
import io.everbook.api.ParticipantKey;
import io.everbook.engine.Genesis;
import io.everbook.engine.VenueView;
import io.everbook.engine.access.KeyCommandParser;
import io.everbook.engine.session.Role;
import io.everbook.gateway.keys.HmacSecrets;
import io.everbook.gateway.state.ExchangeView;

import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Authenticates customers against the keys in the log and those in the gateway's configuration. It is used by the
 * gateway's thread; passwords and Ed25519 signatures are checked on other threads.
 */
public final class CustomerAuthenticator {
    private static final int HMAC_DIGITS = 64;

    private final ExchangeView exchange;
    private final Map<KeyName, ParticipantKey> configured = new HashMap<>();
    private final ProofChecker checker;
    private final HmacChecker hmac;
    private final HmacSecrets secrets;
    private final Executor gateway;

    /**
     * What a customer presents: a password, or else a message and its signature.
     *
     * @param isAwaited null, unless the signature is that of a cancel or logon. Others' traffic cannot get it refused
     *     while this returns true, which it may do for one proof per open connection.
     */
    public record Proof(String secret, byte[] message, byte[] signature, BooleanSupplier isAwaited) {
        /** Creates a proof that may be refused under load. */
        public Proof(final String secret, final byte[] message, final byte[] signature) {
            this(secret, message, signature, null);
        }
    }

    private record KeyName(int participant, String name) {
    }

    /** Delivers results through the executor, which must run them on the gateway's thread. */
    public CustomerAuthenticator(
        final ExchangeView exchange, final List<ParticipantKey> given, final HmacSecrets secrets,
        final Executor gateway, final Consumer<String> messages) {
        this.exchange = exchange;
        this.gateway = gateway;
        this.secrets = secrets;
        hmac = new HmacChecker(secrets, messages);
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

    /** {@return the key of that name if it may trade in the session or is a read-only key for it, otherwise null} */
    public ParticipantKey traderOrReader(final int session, final String name) {
        final ParticipantKey trader = trader(session, name);
        final VenueView.SessionTerms terms = exchange.view().session(session);
        if (trader != null || terms == null) {
            return trader;
        }
        final ParticipantKey key = reader(terms.participant(), name);
        return key != null && !key.hasRole() && terms.roles() == Role.TRADER ? key : null;
    }

    /** {@return the key of that name if it is authorised for the participant's drop copy, otherwise null} */
    public ParticipantKey reader(final int participant, final String name) {
        final ParticipantKey key = find(participant, name);
        return key != null && key.has(KeyRight.DROP_COPY) ? key : null;
    }

    /** {@return the gateway's master keys} */
    public HmacSecrets secrets() {
        return secrets;
    }

    /** Whether a key is still in force. */
    public boolean holds(final ParticipantKey key) {
        return key.equals(find(key.participant(), key.name()));
    }

    /** Whether the key's participant is of this gateway's group. The operator's drop copy needs all groups. */
    public boolean serves(final ParticipantKey key) {
        return key.participant() == Genesis.OPERATOR_PARTICIPANT
            ? exchange.group().isAll() : exchange.group().contains(key.participant());
    }

    private ParticipantKey find(final int participant, final String name) {
        final ParticipantKey defined = exchange.view().key(participant, name);
        final ParticipantKey key = defined != null ? defined : configured.get(new KeyName(participant, name));
        return key == null || key.isExpired(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis())) ? null : key;
    }

    /** Checks a proof of a key, which may be null. The callback receives the refusal, or null on success. */
    public void verify(
        final ParticipantKey key, final String address, final Proof proof, final Consumer<Refusal> then) {
        final Consumer<Refusal> checked = refusal -> then.accept(
            refusal != null ? refusal : !holds(key) ? Refusal.WRONG : serves(key) ? null : Refusal.OTHER_GROUP);
        if (key == null || !KeyCommandParser.isHmac(key)) {
            checker.check(key, address, proof, checked);
        } else if (hmac.accepts(key, address, proof)) {
            gateway.execute(() -> checked.accept(null));
        } else {
            // It must be queued and throttled exactly as an unknown key is.
            checker.check(null, address, proof, checked);
        }
    }

    /** {@return the decoded signature, or no bytes if the text is neither a hexadecimal HMAC nor Base64} */
    public static byte[] signature(final String text) {
        try {
            return text.length() == HMAC_DIGITS ? HexFormat.of().parseHex(text) : Base64.getDecoder().decode(text);
        } catch (final IllegalArgumentException ex) {
            return new byte[0];
        }
    }
}
