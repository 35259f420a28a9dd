package io.everbook.gateway.sandbox;

import io.everbook.client.Credentials;
import io.everbook.gateway.keys.Hmac;
import io.everbook.gateway.keys.ListenToken;
import io.everbook.site.access.NewKey;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.HexFormat;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Signs logons and requests with a customer's private key, as a client application would. */
public final class Signer {
    private final byte[] encoded;
    private final boolean isHmac;

    /** Uses the private half of an Ed25519 key pair, or the secret of an HMAC key. */
    public Signer(final NewKey key) {
        isHmac = !key.own().startsWith(Credentials.KEY);
        encoded = isHmac ? key.own().getBytes(UTF_8) : Credentials.pkcs8(key.own());
    }

    /** Returns the suffix with which the API key can request listen keys without a signature. */
    public String token() {
        final String signature = sign(ListenToken.TEXT);
        return isHmac ? signature : HexFormat.of().formatHex(Base64.getDecoder().decode(signature));
    }

    /** Returns the private key in PEM format. */
    public String pem() {
        return "-----BEGIN PRIVATE KEY-----\n" + Base64.getEncoder().encodeToString(encoded)
            + "\n-----END PRIVATE KEY-----\n";
    }

    /** Returns the signature of the text: in hexadecimal for HMAC, otherwise in Base64. */
    public String sign(final String text) {
        if (isHmac) {
            return HexFormat.of().formatHex(Hmac.of(encoded, text.getBytes(UTF_8)));
        }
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
