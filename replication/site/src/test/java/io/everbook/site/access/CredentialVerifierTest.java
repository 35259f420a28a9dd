package io.everbook.site.access;

import io.everbook.api.KeyRight;
import io.everbook.api.ParticipantKey;
import io.everbook.api.Quota;
import io.everbook.client.Credentials;
import io.everbook.engine.AccessView;
import io.everbook.site.TestCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

class CredentialVerifierTest {
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    private static final AccessView VIEW = new AccessView(
        List.of(new AccessView.Firm(7, true, new Quota(1, 10, 3))),
        List.of(new AccessView.Seat(70, 7, KeyRight.TRADER.bit()), new AccessView.Seat(71, 7, KeyRight.RISK.bit())),
        List.of(new ParticipantKey(4, 7, "desk", TestCluster.PUBLIC_KEY, KeyRight.TRADER.bit(), List.of(70, 72),
            "10.20.0.0/15,fd00::/8,192.0.2.7", 100 * SECOND_NS)),
        List.of(43, 48));
    private static final Keyring KEYRING = Keyring.NONE.next(VIEW);

    @TempDir
    private Path directory;
    private final CredentialVerifier verifier = new CredentialVerifier(Claim::participant, () -> KEYRING,
        Runnable::run);

    @ParameterizedTest
    @CsvSource({"10.21.255.1:9, true", "10.22.0.1:9, false", "192.0.2.7:9, true", "192.0.2.6:9, false",
        "[fd12:0:0:0:0:0:0:1]:9, true", "[fc00::1]:9, false", "aeron:ipc, false", "'', false"})
    void shouldTakeAKeyFromItsNetworksAlone(final String source, final boolean isTaken) {
        assertThat(request(source, "10.20.0.1:9", 0).key() != null).isEqualTo(isTaken);
    }

    @Test
    void shouldSayWhyAKeyIsRefused() {
        assertThat(request("10.20.0.1:9", "10.22.0.1:9", 0).refusal()).contains("accepted only from 10.20.0.0/15");
        assertThat(request("10.20.0.1:9", "10.20.0.1:9", 100 * SECOND_NS).refusal())
            .isEqualTo("the key desk of participant 7 has expired");
        assertThat(verifier.logon(secret("7:old"), "10.20.0.1:9", 0).join().refusal())
            .isEqualTo("the key auth of participant 7 is revoked");
        assertThat(verifier.logon(secret("8:old"), "10.20.0.1:9", 0).join().key()).isNotNull();
    }

    @Test
    void shouldShowAKeyTheEventsOfItsSessionsAlone() {
        assertThat(KEYRING.opens(VIEW.keys().get(0), 70, 7)).isTrue();
        assertThat(KEYRING.opens(VIEW.keys().get(0), 71, 7)).isFalse();
    }

    @Test
    void shouldTryTenOfAThousandGuessesThatComeAtOnce() {
        final List<Runnable> waiting = new ArrayList<>();
        final List<Claim> tried = new ArrayList<>();
        final CredentialVerifier slow =
            new CredentialVerifier(claim -> tried.add(claim) ? 0 : 1, () -> KEYRING, waiting::add);
        IntStream.range(0, 1_000).forEach(i -> slow.logon(secret("7:" + i), "10.20.0.1:" + i, 0));

        waiting.forEach(Runnable::run);

        assertThat(tried).hasSize(10);
        assertThat(slow.allows(secret("7:ed25519:"), "10.20.0.1:1", 0)).as("a neighbour with a key").isTrue();
    }

    @Test
    void shouldCountQuestionsAndMessagesByParticipant() {
        assertThat(IntStream.range(0, 100).filter(i -> verifier.mayAsk(7, 0))).hasSize(3);
        assertThat(IntStream.range(0, 100).filter(i -> verifier.mayAsk(8, 0))).hasSize(100);

        final Usage usage = new Usage(7);
        usage.follow(KEYRING);
        assertThat(usage.send(10, 0)).isTrue();
        assertThat(usage.send(20, 0)).isFalse();
        assertThat(usage.refusal(SECOND_NS))
            .isEqualTo("participant 7 has exceeded its limit of 10 messages per second");
        assertThat(usage.refusal(3 * SECOND_NS)).isNull();
    }

    @Test
    void shouldNotChargeAParticipantForAClockThatWasAhead() {
        final Usage usage = new Usage(7);
        usage.follow(KEYRING);
        usage.send(1, 8 * 3_600 * SECOND_NS);

        assertThat(usage.refusal(0)).isNull();
        assertThat(usage.send(10, 0)).isTrue();
        assertThat(usage.send(1, 0)).isFalse();
    }

    @Test
    void shouldLetNobodyInByAFileThatIsNotWhole() throws IOException {
        assertThat(new KeyFile(directory).read()).isSameAs(Keyring.NONE);
        new KeyFile(directory).write(KEYRING);
        assertThat(new KeyFile(directory).read().view()).isEqualTo(VIEW);

        final String whole = Files.readString(directory.resolve("keys"));
        for (final String damaged : List.of("", whole.substring(0, 40), whole.replace("true", "false"))) {
            Files.writeString(directory.resolve("keys"), damaged);
            assertThat(new KeyFile(directory).read().holds(ParticipantKey.configured(8), 0)).isFalse();
        }
    }

    private CredentialVerifier.Verdict request(final String source, final String answeredAt, final long timeNs) {
        final String channel = "aeron:udp?endpoint=" + answeredAt;
        final byte[] shown =
            Credentials.of(("7:" + TestCluster.PRIVATE_KEY).getBytes(US_ASCII)).forRequest(channel.getBytes(US_ASCII));
        return verifier.request(Claim.of(shown), source, channel, timeNs).join();
    }

    private static Claim secret(final String credentials) {
        return Claim.of(credentials.getBytes(US_ASCII));
    }

    @Test
    void shouldReportParticipantsWhoseQuotaWasSetChangedOrDropped() {
        final AccessView.Firm same = new AccessView.Firm(1, false, Quota.NONE);
        final Keyring before = withFirms(same, VIEW.firms().get(0), new AccessView.Firm(8, false, new Quota(1, 1, 1)));
        final Keyring after = withFirms(
            same, new AccessView.Firm(7, true, Quota.NONE), new AccessView.Firm(9, false, new Quota(1, 1, 1)));
        final Set<Integer> changed = new TreeSet<>();

        after.forEachChangedSince(before, changed::add);

        assertThat(changed).containsExactly(7, 8, 9);
    }

    private static Keyring withFirms(final AccessView.Firm... firms) {
        return Keyring.NONE.next(new AccessView(List.of(firms), List.of(), List.of(), List.of()));
    }
}
