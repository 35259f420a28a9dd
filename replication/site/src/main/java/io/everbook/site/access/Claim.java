package io.everbook.site.access;

import io.everbook.client.Credentials;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parsed {@link Credentials} of a logon or request: a participant id with a secret or a signature. The input is
 * untrusted. Immutable.
 */
public final class Claim {
    private static final Pattern NUMBER = Pattern.compile("0*([0-9]{1,10}):");
    private static final byte[] NOTHING = {};

    private final byte[] credentials;
    private final int participant;
    private final String shown;
    private final byte[] challenge;
    private final byte[] answer;

    private Claim(final byte[] credentials, final byte[] challenge, final byte[] answer) {
        final String text = new String(credentials, StandardCharsets.ISO_8859_1);
        final Matcher number = NUMBER.matcher(text);
        final long named = number.lookingAt() ? Long.parseLong(number.group(1)) : 0;
        this.credentials = credentials;
        this.challenge = challenge;
        this.answer = answer;
        participant = named > Integer.MAX_VALUE ? 0 : (int) named;
        shown = participant == 0 ? "" : text.substring(number.end());
    }

    /** {@return the claim of a request, or of a logon before any challenge} */
    public static Claim of(final byte[] credentials) {
        return new Claim(credentials, null, NOTHING);
    }

    /** {@return a copy whose only proof is the response to a challenge} */
    public Claim answering(final byte[] put, final byte[] signature) {
        return new Claim(credentials, put, signature);
    }

    /** {@return the credentials as received} */
    public byte[] credentials() {
        return credentials;
    }

    /** {@return the claimed participant id, or 0 if there is none} */
    public int participant() {
        return participant;
    }

    /** Whether it is proved by a signature, and not by a secret. */
    public boolean isSigned() {
        return shown.startsWith(Credentials.KEY);
    }

    /** Whether responses may go to this address:port. A signature is valid for one endpoint only. */
    public boolean isFor(final String endpoint) {
        return !isSigned() || shown.startsWith(endpoint + '/', Credentials.KEY.length());
    }

    /** Verifies the claim. This can be slow if the secret has a PBKDF2 digest. */
    public boolean isProvedBy(final Proofs proofs) {
        if (!isSigned()) {
            return proofs.hasSecret(secret());
        }
        return challenge == null ? isRequestOf(proofs)
            : proofs.hasSigned(Credentials.logon(Integer.toString(participant), challenge), answer);
    }

    /** Whether the secret has already been verified successfully. */
    boolean isKnownTo(final Proofs proofs) {
        return !isSigned() && proofs.knowsSecret(secret());
    }

    private byte[] secret() {
        return shown.getBytes(StandardCharsets.ISO_8859_1);
    }

    private boolean isRequestOf(final Proofs proofs) {
        final int slash = shown.indexOf('/');
        try {
            return slash > 0 && proofs.hasSigned(
                Credentials.request(Integer.toString(participant), shown.substring(Credentials.KEY.length(), slash)),
                HexFormat.of().parseHex(shown.substring(slash + 1)));
        } catch (final IllegalArgumentException ex) {
            return false; // The signature is malformed.
        }
    }
}
