package io.everbook.site;

import io.aeron.security.Authenticator;
import io.aeron.security.SessionProxy;
import io.everbook.api.ParticipantKey;
import io.everbook.api.internal.Feature;
import io.everbook.api.internal.Internal;
import io.everbook.engine.Genesis;
import io.everbook.site.access.Claim;
import io.everbook.site.access.CredentialVerifier;
import io.everbook.site.access.Principal;
import io.everbook.site.aeron.validation.Refusals;
import io.everbook.site.state.SiteState;

import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Authenticates connections to the cluster. A participant presents its secret, or signs a challenge with its private
 * key. A site presents the cluster secret and connects as the participant {@link Genesis#SITES}.
 *
 * <p>Requests without their own session id, such as Aeron's backup queries, are rejected because two of them could not
 * be distinguished.
 *
 * <p>The authenticator runs on the consensus module's thread. Credentials are verified on another thread, because a
 * slow digest would stall consensus.
 */
public final class ParticipantAuthenticator implements Authenticator {
    private static final int MAX_PENDING = 4_096;
    private static final int CHALLENGE_LENGTH = 32;

    private final SecureRandom random = new SecureRandom();
    private final CredentialVerifier verifier;
    private final SiteState state;
    private final Map<Long, Logon> pending = new LinkedHashMap<>();
    private final Refusals refusals;
    private final SessionSources sources;
    private List<SiteMember> members = List.of();

    /** A logon in progress. */
    private static final class Logon {
        private Claim claim;
        private String source;
        private byte[] challenge;
        private boolean isAnswered;
        private CompletableFuture<CredentialVerifier.Verdict> check;

        Logon(final byte[] credentials) {
            claim = Claim.of(credentials);
        }
    }

    /**
     * Finds the network source of a logon and binds the connection to it.
     *
     * @hidden
     */
    @Internal
    public interface SessionSources {
        /** An implementation that knows no sources. */
        SessionSources NONE = new SessionSources() {
            @Override
            public String sourceOf(final long connection) {
                return "";
            }

            @Override
            public void opening(final long connection) {
                // The owners of connections are not tracked.
            }
        };

        /**
         * {@return the source of a logon as address:port, or an empty string if it is unknown}
         *
         * @param connection the cluster session's id.
         */
        String sourceOf(long connection);

        /**
         * Accepts messages for a connection from its stream from now on.
         *
         * @param connection the cluster session's id.
         */
        void opening(long connection);
    }

    /**
     * Creates an authenticator.
     *
     * @param participants the configured participants.
     * @param clusterSecret the secret with which sites authenticate.
     */
    public ParticipantAuthenticator(final Participants participants, final ClusterSecret clusterSecret) {
        this(participants, clusterSecret, new SiteState(), new Refusals("connections", text -> { }),
            SessionSources.NONE, Runnable::run);
    }

    /**
     * Creates an authenticator that also reports refused logons.
     *
     * @param participants the configured participants.
     * @param clusterSecret the secret with which sites authenticate.
     * @param state supplies the keys and quotas.
     * @param refusals counts the refused logons.
     * @param sources tracks the source of each connection.
     * @param checks runs the checks.
     * @hidden
     */
    @Internal
    public ParticipantAuthenticator(
        final Participants participants,
        final ClusterSecret clusterSecret,
        final SiteState state,
        final Refusals refusals,
        final SessionSources sources,
        final Executor checks) {
        this.state = state;
        this.refusals = refusals;
        this.sources = sources;
        verifier = new CredentialVerifier(
            claim -> clusterSecret.opens(claim.credentials()) ? Genesis.SITES
                : state.localKey().proves(claim) ? claim.participant() : participants.authenticate(claim),
            state::keyring, checks);
    }

    /**
     * Sets the members from whose hosts a new operator key can be approved.
     *
     * @param voting the members of this generation.
     * @return this.
     * @hidden
     */
    @Internal
    public ParticipantAuthenticator members(final List<SiteMember> voting) {
        members = voting;
        return this;
    }

    @Override
    public void onConnectRequest(final long sessionId, final byte[] encodedCredentials, final long nowMs) {
        if (sessionId > 0) {
            pending.put(sessionId, new Logon(encodedCredentials));
            forgetEldest();
        }
    }

    /** Aeron calls this repeatedly until the authenticator has responded. */
    @Override
    public void onConnectedSession(final SessionProxy sessionProxy, final long nowMs) {
        final Logon logon = pending.get(sessionProxy.sessionId());
        if (logon == null) {
            sessionProxy.reject();
            return;
        }
        if (logon.source == null) {
            logon.source = sources.sourceOf(sessionProxy.sessionId());
        }
        if (logon.claim.isSigned()) {
            challenge(sessionProxy, logon);
        } else {
            answer(sessionProxy, logon, TimeUnit.MILLISECONDS.toNanos(nowMs));
        }
    }

    private void challenge(final SessionProxy session, final Logon logon) {
        if (logon.challenge == null) {
            logon.challenge = new byte[CHALLENGE_LENGTH];
            random.nextBytes(logon.challenge);
            sources.opening(session.sessionId());
        }
        session.challenge(logon.challenge);
    }

    @Override
    public void onChallengeResponse(final long sessionId, final byte[] encodedCredentials, final long nowMs) {
        final Logon logon = pending.get(sessionId);
        if (logon != null && logon.challenge != null && !logon.isAnswered) {
            logon.claim = logon.claim.answering(logon.challenge, encodedCredentials);
            logon.isAnswered = true;
        }
    }

    /** Aeron calls this repeatedly until the authenticator has responded. */
    @Override
    public void onChallengedSession(final SessionProxy sessionProxy, final long nowMs) {
        final Logon logon = pending.get(sessionProxy.sessionId());
        if (logon == null) {
            sessionProxy.reject();
        } else if (logon.isAnswered) {
            answer(sessionProxy, logon, TimeUnit.MILLISECONDS.toNanos(nowMs));
        }
    }

    private void answer(final SessionProxy session, final Logon logon, final long timeNs) {
        if (logon.check == null || logon.check.getNow(null) == CredentialVerifier.Verdict.LATER) {
            logon.check = verifier.logon(logon.claim, logon.source, timeNs);
        }
        final CredentialVerifier.Verdict verdict = logon.check.getNow(CredentialVerifier.Verdict.LATER);
        if (verdict == CredentialVerifier.Verdict.LATER) {
            return;
        }
        final boolean isOpen = state.standing().isOpen() && !state.firstStart().isWaiting();
        if (!isOpen && verdict.key() != null && verdict.key().participant() != Genesis.SITES) {
            return;
        }
        pending.remove(session.sessionId());
        final String refusal = verdict.key() == null ? verdict.refusal() : refusal(verdict.key(), timeNs);
        if (refusal == null) {
            sources.opening(session.sessionId());
            session.authenticate(principal(verdict.key(), logon.source).encode());
        } else {
            refusals.add(refusal, logon.source.isEmpty() ? null : logon.source);
            session.reject();
        }
    }

    private Principal principal(final ParticipantKey key, final String source) {
        return key.participant() == Genesis.SITES && Feature.CONNECTION_HOSTS.isIn(state.logicVersion())
            ? Principal.ofSite(members, source) : new Principal(key.participant(), key.id());
    }

    private String refusal(final ParticipantKey key, final long timeNs) {
        return key.hasRole() ? state.usage(key.participant()).refusal(timeNs)
            : "the key " + key.name() + " of participant " + key.participant() + " is not authorised for any session";
    }

    private void forgetEldest() {
        if (pending.size() > MAX_PENDING) {
            pending.remove(pending.keySet().iterator().next());
        }
    }
}
