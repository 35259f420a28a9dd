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
 * The participants, and what each proves itself by: a secret, of which sites keep a digest, or a key of its own.
 *
 * <p>{@link Credentials} are ASCII {@code participant:secret}; who has a key shows what it signed in place of the
 * secret. Digests are compared in constant time. Immutable and safe for several threads.
 */
public final class Participants {
    /** {@link #authenticate(byte[])}: the credentials are nobody's. */
    public static final int NOBODY = 0;

    private final Map<Integer, Proofs> proofs;

    private Participants(final Map<Integer, Proofs> proofs) {
        this.proofs = proofs;
    }

    /**
     * Takes what they prove themselves by.
     *
     * @param texts for each participant, as a configuration holds it: SHA-256 of its secret in hexadecimal,
     *              {@code pbkdf2:ITERATIONS:SALT:HASH}, {@code ed25519:} and its public key, or several between commas.
     * @return the participants.
     */
    public static Participants of(final Map<Integer, String> texts) {
        final Map<Integer, Proofs> proofs = new TreeMap<>();
        texts.forEach((participant, text) -> {
            if (participant <= NOBODY) {
                throw new EverbookException("auth." + participant + ": participants are numbered from 1");
            }
            proofs.put(participant, Proofs.parse("auth." + participant, text));
        });
        return new Participants(proofs);
    }

    /**
     * The digest of a secret, as a configuration may hold it.
     *
     * @param secret of a participant.
     * @return 64 hexadecimal digits.
     */
    public static String digest(final String secret) {
        return HexFormat.of().formatHex(Proofs.sha256(secret.getBytes(StandardCharsets.US_ASCII), 0));
    }

    /**
     * A digest of a secret that can't be guessed from it in good time, as a configuration should hold it.
     *
     * @param secret of a participant.
     * @return {@code pbkdf2:ITERATIONS:SALT:HASH}, another one each time.
     */
    public static String slowDigest(final String secret) {
        return SecretDigest.slow(secret);
    }

    /**
     * Whose credentials these are.
     *
     * @param credentials ASCII {@code participant:secret}, or what {@link Credentials#forRequest} makes of a key.
     * @return the participant, or {@link #NOBODY}.
     */
    public int authenticate(final byte[] credentials) {
        return authenticate(Claim.of(credentials));
    }

    /**
     * {@return the participant's id, or {@code NOBODY} if the credentials are wrong}
     *
     * @param claim presented at logon.
     */
    @Internal
    public int authenticate(final Claim claim) {
        return claim.isProvedBy(proofs.getOrDefault(claim.participant(), Proofs.NONE)) ? claim.participant() : NOBODY;
    }

    /**
     * Whom the configuration names.
     *
     * @return their ids, in ascending order.
     */
    public List<Integer> ids() {
        return List.copyOf(proofs.keySet());
    }

    /**
     * Whether a request may be answered at a channel: what was signed is good for one address alone.
     *
     * @param credentials of the request, which {@link #authenticate} knows.
     * @param channel     that it names for the answers.
     * @return true but for what somebody else has signed for his own answers.
     */
    public static boolean areFor(final byte[] credentials, final String channel) {
        return Claim.of(credentials).isFor(Credentials.endpoint(channel));
    }

    /**
     * A line for each; one for all where those would be too long.
     */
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
