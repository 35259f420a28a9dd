package io.everbook.site.access;

import io.everbook.client.Credentials;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What somebody shows at a door, as {@link Credentials} make it: a participant's number, and its secret or something
 * that it signed. Reads what anyone may have sent. Immutable.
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

    /** {@return that of a request, or of a logon before any challenge} */
    public static Claim of(final byte[] credentials) {
        return new Claim(credentials, null, NOTHING);
    }

    /** {@return the same, proved by the answer to a challenge and by nothing else} */
    public Claim answering(final byte[] put, final byte[] signature) {
        return new Claim(credentials, put, signature);
    }

    /** {@return the bytes as they came} */
    public byte[] credentials() {
        return credentials;
    }

    /** {@return whom it names; 0: nobody} */
    public int participant() {
        return participant;
    }

    /** Whether it is proved by a signature, and not by a secret. */
    public boolean isSigned() {
        return shown.startsWith(Credentials.KEY);
    }

    /** Whether a request may be answered at address:port: what was signed is good for one alone. */
    public boolean isFor(final String endpoint) {
        return !isSigned() || shown.startsWith(endpoint + '/', Credentials.KEY.length());
    }

    /** Whether it is true. May take a tenth of a second. */
    public boolean isProvedBy(final Proofs proofs) {
        if (!isSigned()) {
            return proofs.hasSecret(secret());
        }
        return challenge == null ? isRequestOf(proofs)
            : proofs.hasSigned(Credentials.logon(Integer.toString(participant), challenge), answer);
    }

    /** Whether it is a secret that was right before. */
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
            return false; // what came is no signature
        }
    }
}
