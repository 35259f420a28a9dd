package io.everbook.site;

import io.everbook.api.EverbookException;
import io.everbook.api.internal.Internal;
import io.everbook.client.Credentials;
import io.everbook.site.access.Claim;
import io.everbook.site.access.Proofs;
import io.everbook.site.access.SecretDigest;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The participants in a site's configuration, with the secret digests or public keys that authenticate them.
 *
 * <p>{@link Credentials} are ASCII {@code participant:secret}; a participant with a private key sends a signature
 * instead of the secret. Digests are compared in constant time. Immutable and thread safe.
 */
public final class Participants {
    /** The result of {@link #authenticate(byte[])} for credentials that match no participant. */
    public static final int NOBODY = 0;

    private final Map<Integer, Proofs> proofs;
    private final Map<Integer, String> texts;

    private Participants(final Map<Integer, Proofs> proofs, final Map<Integer, String> texts) {
        this.proofs = proofs;
        this.texts = Map.copyOf(texts);
    }

    /**
     * Parses the {@code auth.*} values of a configuration.
     *
     * @param texts the value for each participant id: the SHA-256 of a secret in hexadecimal,
     *     {@code pbkdf2:ITERATIONS:SALT:HASH}, {@code ed25519:} followed by a public key, or several of these separated
     *     by commas.
     * @return the participants.
     * @throws EverbookException if an id or a value is invalid.
     */
    public static Participants of(final Map<Integer, String> texts) {
        final Map<Integer, Proofs> proofs = new TreeMap<>();
        texts.forEach((participant, text) -> {
            if (participant <= NOBODY) {
                throw new EverbookException("auth." + participant + ": participants are numbered from 1");
            }
            proofs.put(participant, Proofs.parse("auth." + participant, text));
        });
        return new Participants(proofs, texts);
    }

    /**
     * {@return the value of a participant's {@code auth} key, or null if it has none}
     *
     * @param participant the participant's id.
     * @hidden
     */
    @Internal
    public String configured(final int participant) {
        return texts.get(participant);
    }

    /**
     * Computes the SHA-256 digest of a secret, for use in a configuration.
     *
     * @param secret a participant's secret.
     * @return 64 hexadecimal digits.
     */
    public static String digest(final String secret) {
        return HexFormat.of().formatHex(Proofs.sha256(secret.getBytes(StandardCharsets.US_ASCII), 0));
    }

    /**
     * Computes a salted PBKDF2 digest of a secret. Prefer it in a configuration, because it makes offline guessing
     * slow.
     *
     * @param secret a participant's secret.
     * @return {@code pbkdf2:ITERATIONS:SALT:HASH}, with a new salt on every call.
     */
    public static String slowDigest(final String secret) {
        return SecretDigest.slow(secret);
    }

    /**
     * Finds the participant to which credentials belong.
     *
     * @param credentials ASCII {@code participant:secret}, or the result of {@link Credentials#forRequest}.
     * @return the participant, or {@link #NOBODY}.
     */
    public int authenticate(final byte[] credentials) {
        return authenticate(Claim.of(credentials));
    }

    /**
     * {@return the participant's id, or {@code NOBODY} if the credentials are wrong}
     *
     * @param claim presented at logon.
     * @hidden
     */
    @Internal
    public int authenticate(final Claim claim) {
        return claim.isProvedBy(proofs.getOrDefault(claim.participant(), Proofs.NONE)) ? claim.participant() : NOBODY;
    }

    /**
     * Lists the configured participants.
     *
     * @return their ids, in ascending order.
     */
    public List<Integer> ids() {
        return List.copyOf(proofs.keySet());
    }

    /**
     * Tests whether a response may be sent to a channel. A signature is valid for one response address only.
     *
     * @param credentials the request's credentials, which {@link #authenticate} has accepted.
     * @param channel the response channel that the request names.
     * @return false if the credentials were signed for another address.
     */
    public static boolean areFor(final byte[] credentials, final String channel) {
        return Claim.of(credentials).isFor(Credentials.endpoint(channel));
    }

    /** Returns one line per participant, or a single summary line if that would exceed the length. */
    String canonical(final int maxLength) {
        final StringBuilder text = new StringBuilder();
        proofs.forEach((participant, known) -> text.append("auth.").append(participant).append('=')
            .append(fingerprint(known.canonical())).append('\n'));
        return text.length() <= maxLength ? text.toString() : "auth=" + proofs.size() + " participants, "
            + fingerprint(text.toString().getBytes(StandardCharsets.US_ASCII)) + '\n';
    }

    static String fingerprint(final byte[] secret) {
        return "fingerprint:" + HexFormat.of()
            .formatHex(Proofs.sha256(Proofs.sha256(secret, 0), 0), 0, Integer.BYTES);
    }
}
