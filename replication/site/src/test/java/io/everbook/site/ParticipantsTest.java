package io.everbook.site;

import io.aeron.security.SessionProxy;
import io.everbook.api.EverbookException;
import io.everbook.client.Credentials;
import io.everbook.site.access.Principal;
import io.everbook.site.aeron.consensus.SessionSourceTracker;
import io.everbook.site.aeron.validation.Refusals;
import io.everbook.site.state.SiteState;
import io.everbook.testing.Suite;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.regex.Matcher;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ParticipantsTest {
    private final Participants participants =
        Participants.of(Map.of(1, Participants.digest("operator"), 42, Participants.digest("a:b")));

    private final List<byte[]> challenges = new ArrayList<>();

    @Test
    void shouldKnowParticipantsByTheirSecrets() {
        assertThat(participants.authenticate("1:operator".getBytes(US_ASCII))).isEqualTo(1);
        assertThat(participants.authenticate("42:a:b".getBytes(US_ASCII))).isEqualTo(42);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ":", "1", "1:", "1:wrong", "2:operator", "42:operator", "x:operator", ":operator",
        "-1:operator", "4294967297:operator", "1:operator "})
    void shouldKnowNobodyElse(final String credentials) {
        assertThat(participants.authenticate(credentials.getBytes(US_ASCII))).isEqualTo(Participants.NOBODY);
    }

    @Test
    void shouldLetInWithThePrincipalAndRejectOthers() {
        final ParticipantAuthenticator authenticator =
            new ParticipantAuthenticator(participants, new ClusterSecret("between"));
        final List<String> answers = new ArrayList<>();

        authenticator.onConnectRequest(5, "42:a:b".getBytes(US_ASCII), 0);
        authenticator.onConnectRequest(6, "42:wrong".getBytes(US_ASCII), 0);
        authenticator.onConnectRequest(-1, "42:a:b".getBytes(US_ASCII), 0);
        authenticator.onConnectedSession(proxy(5, answers), 0);
        authenticator.onConnectedSession(proxy(6, answers), 0);
        authenticator.onConnectedSession(proxy(-1, answers), 0);
        authenticator.onConnectedSession(proxy(5, answers), 0);

        assertThat(answers).containsExactly("5 is 42", "6 rejected", "-1 rejected", "5 rejected");
    }

    @Test
    void shouldHoldClientsUntilANewExchangeHasItsLogicVersion() {
        final List<String> answers = new ArrayList<>();
        final SiteState state = new SiteState();
        state.firstStart().configure(SiteConfigTest.load("cluster.initialLogicVersion", "7"));
        state.firstStart().onReports(0);
        final ParticipantAuthenticator authenticator =
            new ParticipantAuthenticator(participants, new ClusterSecret("between"), state,
                new Refusals("connections", answers::add), ParticipantAuthenticator.SessionSources.NONE, Runnable::run);

        authenticator.onConnectRequest(5, "42:a:b".getBytes(US_ASCII), 0);
        authenticator.onConnectedSession(proxy(5, answers), 0);
        assertThat(answers).isEmpty();

        state.firstStart().onReports(-1);
        authenticator.onConnectedSession(proxy(5, answers), 0);
        assertThat(answers).containsExactly("5 is 42");
    }

    @Test
    void shouldTellOfConnectionsThatItRefuses() {
        final List<String> told = new ArrayList<>();
        final List<Long> opened = new ArrayList<>();
        final Refusals refusals = new Refusals("connections", told::add);
        final ParticipantAuthenticator authenticator =
            new ParticipantAuthenticator(participants, new ClusterSecret("between"), new SiteState(), refusals,
                sources(connection -> "10.0.0.1:" + connection, opened), Runnable::run);

        authenticator.onConnectRequest(5, "42:a:b".getBytes(US_ASCII), 0);
        authenticator.onConnectRequest(6, "42:wrong".getBytes(US_ASCII), 0);
        authenticator.onConnectedSession(proxy(5, new ArrayList<>()), 0);
        authenticator.onConnectedSession(proxy(6, new ArrayList<>()), 0);

        assertThat(opened).containsExactly(5L);
        assertThat(refusals.count()).isEqualTo(1);
        assertThat(told).containsExactly(
            "1 connections refused so far, the last one from 10.0.0.1:6: wrong credentials");
    }

    @Test
    void shouldLetAnAddressGuessOnceASecondAfterTenWrongSecrets() {
        final ParticipantAuthenticator authenticator = new ParticipantAuthenticator(
            participants, new ClusterSecret("between"), new SiteState(), new Refusals("connections", text -> { }),
            sources(connection -> "10.0.0." + connection % 2 + ":" + connection, new ArrayList<>()), Runnable::run);
        final List<String> answers = new ArrayList<>();
        final int guesses = 15;
        for (int i = 1; i <= guesses; i++) {
            authenticator.onConnectRequest(2 * i, "42:wrong".getBytes(US_ASCII), 0);
        }
        authenticator.onConnectRequest(1, "42:a:b".getBytes(US_ASCII), 0);
        authenticator.onConnectedSession(proxy(1, answers), 0);
        assertThat(answers).as("from another address").containsExactly("1 is 42");

        answers.clear();
        for (int second = 0; second <= 2; second++) {
            for (int i = 1; i <= guesses; i++) {
                if (!answers.contains(2 * i + " rejected")) {
                    authenticator.onConnectedSession(proxy(2 * i, answers), TimeUnit.SECONDS.toMillis(second));
                }
            }
            assertThat(answers).as("after %s s", second).hasSize(10 + second);
        }
    }

    @Test
    void shouldLetInWhoSignsItsChallengeAndNobodyWhoHeardThat() {
        final Participants keyed = Participants.of(Map.of(
            7, Participants.digest("old") + "," + TestCluster.PUBLIC_KEY, 8, Participants.digest("eight")));
        final ParticipantAuthenticator authenticator =
            new ParticipantAuthenticator(keyed, new ClusterSecret("between"));
        final Credentials own = Credentials.of(("7:" + TestCluster.PRIVATE_KEY).getBytes(US_ASCII));
        final Credentials of8 = Credentials.of(("8:" + TestCluster.PRIVATE_KEY).getBytes(US_ASCII));
        final List<String> answers = new ArrayList<>();
        for (int session = 1; session <= 3; session++) {
            authenticator.onConnectRequest(session, (session < 3 ? own : of8).encodedCredentials(), 0);
            authenticator.onConnectedSession(proxy(session, answers), 0);
        }
        final byte[] heard = own.onChallenge(challenges.get(0));
        authenticator.onChallengeResponse(1, heard, 0);
        authenticator.onChallengeResponse(2, heard, 0);
        authenticator.onChallengeResponse(3, of8.onChallenge(challenges.get(2)), 0);
        for (int session = 1; session <= 3; session++) {
            authenticator.onChallengedSession(proxy(session, answers), 0);
        }

        assertThat(answers).containsExactly("1 is 7", "2 rejected", "3 rejected");
        assertThat(own.encodedCredentials()).asString(US_ASCII).isEqualTo("7:ed25519:");
        assertThat(keyed.authenticate("7:old".getBytes(US_ASCII))).as("by its secret").isEqualTo(7);
        assertThat(keyed.authenticate(own.encodedCredentials())).as("with nothing signed").isZero();
    }

    @Test
    void shouldAnswerASignedRequestAtItsAddressAlone() {
        final Participants keyed = Participants.of(Map.of(7, TestCluster.PUBLIC_KEY));
        final String channel = "aeron:udp?endpoint=10.0.0.1:4000";
        final byte[] request = Credentials.of(("7:" + TestCluster.PRIVATE_KEY).getBytes(US_ASCII))
            .forRequest(channel.getBytes(US_ASCII));
        final byte[] moved = new String(request, US_ASCII).replace("0.0.1:4000", "0.0.2:4000").getBytes(US_ASCII);

        assertThat(keyed.authenticate(request)).isEqualTo(7);
        assertThat(Participants.areFor(request, channel)).isTrue();
        assertThat(Participants.areFor(request, "aeron:udp?endpoint=10.0.0.2:4000")).isFalse();
        assertThat(keyed.authenticate(moved)).isZero();
        assertThat(Participants.areFor("7:secret".getBytes(US_ASCII), channel)).isTrue();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldKnowASecretByItsSlowDigest() {
        final String digest = Participants.slowDigest("s3cret");
        final Participants slow = Participants.of(Map.of(7, digest));

        assertThat(digest).startsWith("pbkdf2:").isNotEqualTo(Participants.slowDigest("s3cret"));
        for (int i = 0; i < 2; i++) {
            assertThat(slow.authenticate("7:s3cret".getBytes(US_ASCII))).isEqualTo(7);
            assertThat(slow.authenticate("7:secret".getBytes(US_ASCII))).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "abc", "ed25519:", "ed25519:12", "pbkdf2:", "pbkdf2:5000:12", "pbkdf2:1:12:34",
        "pbkdf2:many:12:34", "pbkdf2:5000::34", "pbkdf2:5000:12:34",
        "ed25519:ECFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFF7F"})
    void shouldNameTheLineThatCannotBeRead(final String proof) {
        assertThatThrownBy(() -> Participants.of(Map.of(7, proof)))
            .isInstanceOf(EverbookException.class).hasMessageContaining("auth.7");
    }

    @Test
    void shouldKnowFromWhereAConnectionComesWhateverTheClientSaysOfItself() {
        final Matcher source = SessionSourceTracker.source(
            "sourceIdentity=10.0.0.9:9 sessionId=9 sourceIdentity=10.0.0.1:4000 sessionId=-7");

        assertThat(source.group(1)).isEqualTo("10.0.0.1:4000");
        assertThat(source.group(2)).isEqualTo("-7");
        assertThatThrownBy(() -> SessionSourceTracker.source("from 10.0.0.1")).isInstanceOf(EverbookException.class);
    }

    @Test
    void shouldOpenArchivesToTheClustersSecretAlone() {
        final ClusterSecret secret = new ClusterSecret("between sites");
        final var authenticator = secret.authenticator();
        final List<String> answers = new ArrayList<>();

        authenticator.onConnectRequest(1, secret.supplier().encodedCredentials(), 0);
        authenticator.onConnectRequest(2, new ClusterSecret("other").supplier().encodedCredentials(), 0);
        authenticator.onConnectedSession(proxy(1, answers), 0);
        authenticator.onConnectedSession(proxy(2, answers), 0);

        assertThat(answers).hasSize(2).element(1).isEqualTo("2 rejected");
        assertThat(secret.authorisation().isAuthorised(0, 0, null, "site".getBytes(US_ASCII))).isTrue();
        assertThat(secret.authorisation().isAuthorised(0, 0, null, new byte[0])).isFalse();
        assertThat(secret.authorisation().isAuthorised(0, 0, null, null)).isFalse();
    }

    private static ParticipantAuthenticator.SessionSources sources(
        final LongFunction<String> sources, final List<Long> opened) {
        return new ParticipantAuthenticator.SessionSources() {
            @Override
            public String sourceOf(final long connection) {
                return sources.apply(connection);
            }

            @Override
            public void opening(final long connection) {
                opened.add(connection);
            }
        };
    }

    private SessionProxy proxy(final long id, final List<String> answers) {
        return new SessionProxy() {
            @Override
            public long sessionId() {
                return id;
            }

            @Override
            public boolean challenge(final byte[] encodedChallenge) {
                return challenges.add(encodedChallenge);
            }

            @Override
            public boolean authenticate(final byte[] encodedPrincipal) {
                answers.add(id + " is " + Principal.decode(encodedPrincipal).participant());
                return true;
            }

            @Override
            public void reject() {
                answers.add(id + " rejected");
            }
        };
    }
}
