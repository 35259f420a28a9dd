package io.everbook.site.access;

import io.everbook.api.EverbookException;
import io.everbook.api.ParticipantKey;
import io.everbook.client.Credentials;
import io.everbook.engine.access.KeyCommandParser;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * The secret digests and public keys that authenticate one participant. A setting may list several, separated by
 * commas, so that a credential can be rotated without interruption. Immutable.
 */
public final class Proofs {
    /** The empty proofs of an unknown participant. */
    public static final Proofs NONE = new Proofs("", List.of(), List.of());

    private static final byte[] KEY_HEADER = HexFormat.of().parseHex("302a300506032b6570032100");
    private static final int LENGTH = 32;

    private final String text;
    private final List<SecretDigest> secrets;
    private final List<PublicKey> keys;

    private Proofs(final String text, final List<SecretDigest> secrets, final List<PublicKey> keys) {
        this.text = text;
        this.secrets = secrets;
        this.keys = keys;
    }

    /**
     * Parses the value of a setting.
     *
     * @param name of the setting, for messages.
     */
    public static Proofs parse(final String name, final String text) {
        final List<SecretDigest> secrets = new ArrayList<>();
        final List<PublicKey> keys = new ArrayList<>();
        for (final String each : text.split(",", -1)) {
            final String proof = each.trim();
            if (KeyCommandParser.hasSmallOrder(proof)) {
                throw new EverbookException(name + ": " + KeyCommandParser.SMALL_ORDER);
            } else if (proof.startsWith(Credentials.KEY)) {
                keys.add(key(bytes(name, proof.substring(Credentials.KEY.length()), "an Ed25519 public key")));
            } else if (proof.startsWith(SecretDigest.SLOW)) {
                secrets.add(SecretDigest.slow(name, proof));
            } else {
                secrets.add(SecretDigest.plain(bytes(name, proof, "a SHA-256")));
            }
        }
        return new Proofs(text.trim(), secrets, keys);
    }

    /** Parses a key of the log. Earlier logic versions accept keys of small order, which authenticate no one. */
    public static Proofs of(final ParticipantKey key) {
        return KeyCommandParser.hasSmallOrder(key.proof()) ? NONE : parse(key.name(), key.proof());
    }

    static byte[] bytes(final String name, final String hex, final String what) {
        try {
            final byte[] bytes = HexFormat.of().parseHex(hex);
            if (bytes.length == LENGTH) {
                return bytes;
            }
        } catch (final IllegalArgumentException ex) {
            throw new EverbookException(name + " is not hexadecimal", ex);
        }
        throw new EverbookException(name + " must be the 64 hexadecimal digits of " + what);
    }

    private static PublicKey key(final byte[] bytes) {
        final byte[] encoded = Arrays.copyOf(KEY_HEADER, KEY_HEADER.length + LENGTH);
        System.arraycopy(bytes, 0, encoded, KEY_HEADER.length, LENGTH);
        try {
            return KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(encoded));
        } catch (final GeneralSecurityException ex) {
            throw new EverbookException("an Ed25519 public key cannot be read: " + ex.getMessage(), ex);
        }
    }

    /** Takes as long for a secret that is wrong as for one that is right. */
    public boolean hasSecret(final byte[] secret) {
        boolean found = false;
        for (final SecretDigest digest : secrets) {
            found |= digest.isOf(secret);
        }
        return found;
    }

    /** Whether {@link #hasSecret} takes about a millisecond or less, whatever secret it is given. */
    public boolean isCheapToCheck() {
        return secrets.stream().allMatch(SecretDigest::isCheapToCheck);
    }

    /** Checks a secret without computing a slow digest. */
    boolean knowsSecret(final byte[] secret) {
        return secrets.stream().anyMatch(digest -> digest.isKnownOf(secret));
    }

    /** Whether one of its keys made the signature. */
    public boolean hasSigned(final byte[] message, final byte[] signature) {
        return keys.stream().anyMatch(key -> verifies(key, message, signature));
    }

    private static boolean verifies(final PublicKey key, final byte[] message, final byte[] signature) {
        try {
            final Signature verifier = Signature.getInstance("Ed25519");
            verifier.initVerify(key);
            verifier.update(message);
            return verifier.verify(signature);
        } catch (final GeneralSecurityException ex) {
            return false; // The signature is malformed.
        }
    }

    /** A single SHA-256 digest is rendered as older builds render it. */
    public byte[] canonical() {
        return keys.isEmpty() && secrets.size() == 1 && !secrets.get(0).isSlow()
            ? secrets.get(0).hash() : text.getBytes(StandardCharsets.US_ASCII);
    }

    /** {@return the SHA-256 of bytes from an offset on} */
    public static byte[] sha256(final byte[] bytes, final int offset) {
        try {
            final MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(bytes, offset, bytes.length - offset);
            return digest.digest();
        } catch (final GeneralSecurityException ex) {
            throw new EverbookException("this Java runtime lacks SHA-256; use one that has it", ex);
        }
    }
}
