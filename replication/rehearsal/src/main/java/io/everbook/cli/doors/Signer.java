package io.everbook.cli.doors;

import io.everbook.cli.operate.NewKey;
import io.everbook.client.Credentials;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * A customer's private key, as its programs use it.
 */
final class Signer {
    private final byte[] encoded;

    Signer(final NewKey key) {
        encoded = Credentials.pkcs8(key.own());
    }

    String pem() {
        return "-----BEGIN PRIVATE KEY-----\n" + Base64.getEncoder().encodeToString(encoded)
            + "\n-----END PRIVATE KEY-----\n";
    }

    String sign(final String text) {
        try {
            final Signature signature = Signature.getInstance("Ed25519");
            signature.initSign(KeyFactory.getInstance("Ed25519").generatePrivate(new PKCS8EncodedKeySpec(encoded)));
            signature.update(text.getBytes(UTF_8));
            return Base64.getEncoder().encodeToString(signature.sign());
        } catch (final GeneralSecurityException ex) {
            throw new IllegalStateException(ex);
        }
    }
}
