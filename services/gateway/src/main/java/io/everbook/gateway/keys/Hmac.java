package io.everbook.gateway.keys;

import io.everbook.api.EverbookException;

import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Computes HMAC-SHA256. Thread safe. */
public final class Hmac {
    private static final String ALGORITHM = "HmacSHA256";
    private static final ThreadLocal<Mac> MACS = new ThreadLocal<>();

    private Hmac() {
    }

    /** {@return the 32 bytes that authenticate a message} */
    public static byte[] of(final byte[] key, final byte[] message) {
        try {
            if (MACS.get() == null) {
                MACS.set(Mac.getInstance(ALGORITHM));
            }
            final Mac mac = MACS.get();
            mac.init(new SecretKeySpec(key, ALGORITHM));
            return mac.doFinal(message);
        } catch (final GeneralSecurityException ex) {
            throw new EverbookException("this Java runtime lacks HMAC-SHA256; use one that has it", ex);
        }
    }
}
