package io.everbook.site;

import io.aeron.security.Authenticator;
import io.aeron.security.AuthorisationService;
import io.aeron.security.CredentialsSupplier;
import io.aeron.security.SessionProxy;
import io.everbook.api.EverbookException;
import io.everbook.api.internal.Internal;
import io.everbook.site.generation.MessageAuthenticator;
import org.agrona.collections.LongHashSet;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The secret with which the sites of a cluster authenticate to each other, for example to access each other's archives.
 * Thread safe.
 */
public final class ClusterSecret {
    private static final byte[] PRINCIPAL = "site".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] NO_CHALLENGE_RESPONSE = new byte[0];

    /** Cached because every beacon is signed, and creating a Mac costs more than using it. */
    private final ThreadLocal<Mac> macs = ThreadLocal.withInitial(this::newMac);
    private final byte[] credentials;
    private final ClusterSecret also;

    /**
     * Creates a cluster secret.
     *
     * @param secret the secret in ASCII.
     */
    public ClusterSecret(final String secret) {
        this(secret, "");
    }

    /**
     * Creates a secret that is being rotated.
     *
     * @param secret presented and accepted.
     * @param also   accepted but never presented; empty for none.
     * @hidden
     */
    @Internal
    public ClusterSecret(final String secret, final String also) {
        credentials = ("site:" + secret).getBytes(StandardCharsets.US_ASCII);
        this.also = also.isEmpty() ? null : new ClusterSecret(also);
    }

    /**
     * {@return whether these are the credentials of a site, compared in constant time}
     *
     * @param encodedCredentials as received.
     * @hidden
     */
    @Internal
    public boolean opens(final byte[] encodedCredentials) {
        return MessageDigest.isEqual(credentials, encodedCredentials) || also != null && also.opens(encodedCredentials);
    }

    /**
     * {@return whether the proof is what {@link #forRequest} makes of the message, with either secret}
     *
     * @param message as received.
     * @param proof   sent with it.
     * @hidden
     */
    @Internal
    public boolean proves(final byte[] message, final byte[] proof) {
        return MessageDigest.isEqual(forRequest(message), proof) || also != null && also.proves(message, proof);
    }

    /**
     * {@return the proof that a request presents instead of the secret}
     *
     * @param responseChannel the only channel for which the proof is valid.
     * @hidden
     */
    @Internal
    public byte[] forRequest(final byte[] responseChannel) {
        return macs.get().doFinal(responseChannel);
    }

    private Mac newMac() {
        try {
            final Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(credentials, mac.getAlgorithm()));
            return mac;
        } catch (final GeneralSecurityException ex) {
            throw new EverbookException("this Java runtime lacks HMAC-SHA256; use one that has it", ex);
        }
    }

    /**
     * Signs a message with the cluster secret, without revealing the secret.
     *
     * @param config the configuration of any site.
     * @param message the bytes to sign.
     * @return the HMAC-SHA256 of the message.
     */
    public static byte[] sign(final SiteConfig config, final byte[] message) {
        return config.clusterSecret().forRequest(message);
    }

    /**
     * {@return a signer and verifier of whole messages}
     *
     * @hidden
     */
    @Internal
    public MessageAuthenticator stamp() {
        return new MessageAuthenticator(this::forRequest, this::proves);
    }

    /**
     * {@return the credentials with which a site connects to its peers}
     *
     * @hidden
     */
    @Internal
    public CredentialsSupplier supplier() {
        return new CredentialsSupplier() {
            @Override
            public byte[] encodedCredentials() {
                return credentials.clone();
            }

            @Override
            public byte[] onChallenge(final byte[] encodedChallenge) {
                return NO_CHALLENGE_RESPONSE;
            }
        };
    }

    /**
     * {@return an authenticator that accepts only sites}
     *
     * @hidden
     */
    @Internal
    public Authenticator authenticator() {
        return new SiteAuthenticator();
    }

    /**
     * {@return an authorisation service that permits only sites}
     *
     * @hidden
     */
    @Internal
    public AuthorisationService authorisation() {
        return (protocolId, actionId, type, encodedPrincipal) -> Arrays.equals(PRINCIPAL, encodedPrincipal);
    }

    String canonical() {
        return "cluster.secret=" + Participants.fingerprint(credentials) + '\n'
            + (also == null ? "" : "cluster.secretAlso=" + Participants.fingerprint(also.credentials) + '\n');
    }

    private final class SiteAuthenticator implements Authenticator {
        private final LongHashSet accepted = new LongHashSet();

        @Override
        public void onConnectRequest(final long sessionId, final byte[] encodedCredentials, final long nowMs) {
            if (opens(encodedCredentials)) {
                accepted.add(sessionId);
            }
        }

        @Override
        public void onChallengeResponse(final long sessionId, final byte[] encodedCredentials, final long nowMs) {
            accepted.remove(sessionId);
        }

        @Override
        public void onConnectedSession(final SessionProxy sessionProxy, final long nowMs) {
            if (!accepted.contains(sessionProxy.sessionId())) {
                sessionProxy.reject();
            } else if (sessionProxy.authenticate(PRINCIPAL)) {
                accepted.remove(sessionProxy.sessionId());
            }
        }

        @Override
        public void onChallengedSession(final SessionProxy sessionProxy, final long nowMs) {
            sessionProxy.reject();
        }
    }
}
