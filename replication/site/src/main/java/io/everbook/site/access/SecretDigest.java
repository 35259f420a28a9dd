package io.everbook.site.access;

import io.everbook.api.EverbookException;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * The stored form of a secret: its SHA-256, or a salted PBKDF2 digest that makes offline guessing slow. After the first
 * successful check the secret's SHA-256 is kept in memory, and later checks compare with that. Until then, the last
 * mismatches are remembered too: a participant's other secrets are tried against this digest at each of their logons,
 * and a client's retries would otherwise queue up faster than they are checked. Thread-safe.
 */
public final class SecretDigest {
    /** The prefix of {@code ITERATIONS:SALT:HASH}. */
    static final String SLOW = "pbkdf2:";

    /** OWASP's recommendation for PBKDF2-HMAC-SHA256. */
    private static final int ITERATIONS = 600_000;
    private static final int ITERATIONS_MIN = 1_000;
    private static final int ITERATIONS_MAX = 10_000_000;
    private static final int SALT_LENGTH = 16;
    private static final int MISMATCHES = 16;

    private final int iterations;
    private final byte[] salt;
    private final byte[] hash;
    private volatile byte[] known = {};
    private volatile List<byte[]> mismatches = List.of();

    private SecretDigest(final int iterations, final byte[] salt, final byte[] hash) {
        this.iterations = iterations;
        this.salt = salt;
        this.hash = hash;
    }

    static SecretDigest plain(final byte[] sha256) {
        return new SecretDigest(0, new byte[0], sha256);
    }

    static SecretDigest slow(final String name, final String text) {
        final String[] parts = text.substring(SLOW.length()).split(":", -1);
        try {
            final int iterations = parts.length == 3 ? Integer.parseInt(parts[0]) : 0;
            if (iterations >= ITERATIONS_MIN && iterations <= ITERATIONS_MAX && !parts[1].isEmpty()) {
                return new SecretDigest(
                    iterations, HexFormat.of().parseHex(parts[1]), Proofs.bytes(name, parts[2], "a PBKDF2"));
            }
        } catch (final IllegalArgumentException ex) {
            throw new EverbookException(name + " must be " + SLOW + "ITERATIONS:SALT:HASH with SALT and HASH in"
                + " hexadecimal",
                ex);
        }
        throw new EverbookException(name + " must be " + SLOW + "ITERATIONS:SALT:HASH with " + ITERATIONS_MIN + " to "
            + ITERATIONS_MAX + " iterations");
    }

    /** Returns a deliberately slow digest, for a password that a person may have chosen. */
    public static String slow(final String secret) {
        return digest(secret, ITERATIONS);
    }

    /** A secret of 128 random bits cannot be guessed at any speed, so it gets the fewest iterations allowed. */
    static String ofRandom(final String secret) {
        return digest(secret, ITERATIONS_MIN);
    }

    private static String digest(final String secret, final int iterations) {
        final byte[] salt = new byte[SALT_LENGTH];
        new SecureRandom().nextBytes(salt);
        return SLOW + iterations + ':' + HexFormat.of().formatHex(salt) + ':'
            + HexFormat.of().formatHex(pbkdf2(secret.getBytes(StandardCharsets.US_ASCII), salt, iterations));
    }

    boolean isKnownOf(final byte[] secret) {
        return MessageDigest.isEqual(isSlow() ? known : hash, Proofs.sha256(secret, 0));
    }

    boolean isOf(final byte[] secret) {
        if (!needsSlowCheck(secret)) {
            return isKnownOf(secret);
        }
        final boolean isRight = MessageDigest.isEqual(hash, pbkdf2(secret, salt, iterations));
        // HMAC pads its key with zeros, so a secret with trailing zeros matches too. It must not replace the real one.
        if (isRight && (secret.length == 0 || secret[secret.length - 1] != 0)) {
            known = Proofs.sha256(secret, 0);
        } else if (!isRight) {
            mismatches =
                Stream.concat(Stream.of(Proofs.sha256(secret, 0)), mismatches.stream()).limit(MISMATCHES).toList();
        }
        return isRight;
    }

    boolean needsSlowCheck(final byte[] secret) {
        if (!isSlow() || known.length > 0) {
            return false;
        }
        final byte[] digest = Proofs.sha256(secret, 0);
        return mismatches.stream().noneMatch(each -> MessageDigest.isEqual(each, digest));
    }

    boolean isCheapToCheck() {
        return iterations <= ITERATIONS_MIN || known.length > 0;
    }

    boolean isSlow() {
        return iterations > 0;
    }

    byte[] hash() {
        return hash;
    }

    private static byte[] pbkdf2(final byte[] secret, final byte[] salt, final int iterations) {
        final PBEKeySpec spec = new PBEKeySpec(
            new String(secret, StandardCharsets.ISO_8859_1).toCharArray(), salt, iterations, 256);
        try {
            return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256").generateSecret(spec).getEncoded();
        } catch (final GeneralSecurityException ex) {
            throw new EverbookException("this Java runtime lacks PBKDF2; use one that has it", ex);
        } finally {
            spec.clearPassword();
        }
    }
}
