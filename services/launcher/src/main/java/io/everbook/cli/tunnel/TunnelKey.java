package io.everbook.cli.tunnel;

import io.everbook.api.EverbookException;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.SecureRandom;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import java.util.Base64;
import javax.crypto.KeyAgreement;

/**
 * Generates and validates keys in the format of {@code wg genkey} and {@code wg pubkey}: 32 bytes of X25519 (RFC 7748)
 * in base64.
 */
final class TunnelKey {
    private static final int LENGTH = 32;
    private static final String CURVE = "X25519";
    private static final BigInteger BASE_POINT = BigInteger.valueOf(9);

    private TunnelKey() {
    }

    static String makePrivate() {
        final byte[] key = new byte[LENGTH];
        new SecureRandom().nextBytes(key);
        key[0] &= (byte) 0xF8;
        key[LENGTH - 1] = (byte) (key[LENGTH - 1] & 0x7F | 0x40);
        return Base64.getEncoder().encodeToString(key);
    }

    static String publicOf(final String privateKey) {
        try {
            final KeyFactory factory = KeyFactory.getInstance(CURVE);
            final KeyAgreement agreement = KeyAgreement.getInstance(CURVE);
            agreement.init(factory.generatePrivate(new XECPrivateKeySpec(NamedParameterSpec.X25519,
                Base64.getDecoder().decode(privateKey))));
            agreement.doPhase(factory.generatePublic(
                new XECPublicKeySpec(NamedParameterSpec.X25519, BASE_POINT)), true);
            return Base64.getEncoder().encodeToString(agreement.generateSecret());
        } catch (final GeneralSecurityException e) {
            throw new EverbookException("this JDK cannot generate " + CURVE + " keys", e);
        }
    }

    /** Validates and returns a key. An error names the key's source but not its value, which may be private. */
    static String checked(final String whose, final String key) {
        try {
            if (Base64.getDecoder().decode(key).length == LENGTH) {
                return key;
            }
        } catch (final IllegalArgumentException e) {
            throw new EverbookException(whose + " is not a valid WireGuard key: expected base64", e);
        }
        throw new EverbookException(whose + " is not a valid WireGuard key: expected " + LENGTH + " bytes");
    }
}
