package io.everbook.site.inquiry;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.CommonContext;
import io.aeron.ExclusivePublication;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.status.StreamCounter;
import io.everbook.logging.Log;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SiteStatusRequestEncoder;
import io.everbook.site.Deadline;
import io.everbook.site.Halt;
import io.everbook.site.Participants;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteClock;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.aeron.driver.StreamIds;
import io.everbook.site.state.SiteReporter;
import io.everbook.site.state.SiteState;
import io.everbook.testing.FreePorts;
import io.everbook.testing.Suite;
import io.everbook.testing.Timing;
import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A site's inquiry agent without the rest of the site.
 */
class InquiryAgentTest {
    private static final String HOST = "127.0.0.1";
    private static final int PORT = FreePorts.reserve(10);
    private static final int ANSWERS = 21;
    private static final String UNREACHABLE = "aeron:udp?endpoint=" + HOST + ":" + (PORT + 9);

    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final List<PeerStatus> answers = new ArrayList<>();
    private final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
    private SiteConfig config;
    private MediaDriver driver;
    private Aeron aeron;
    private InquiryAgent agent;
    private StatusInquiry inquiry;
    private ExclusivePublication stranger;

    @BeforeEach
    void start(@TempDir final Path directory) {
        driver = MediaDriver.launch(new MediaDriver.Context().threadingMode(ThreadingMode.SHARED)
            .aeronDirectoryName(CommonContext.generateRandomDirName()).dirDeleteOnShutdown(true));
        config = config(directory);
        agent = new InquiryAgent(config, new SiteState(), new SiteClock(), directory,
            new SiteReporter(config.name(), config.member(), Log.to(new PrintStream(printed)), () -> { }),
            Log.to(new PrintStream(printed)),
                Halt.PROCESS);
        aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
        inquiry = new StatusInquiry(aeron, HOST, ANSWERS, config.members(), answers::add);
        stranger = aeron.addExclusivePublication(
            "aeron:udp?endpoint=" + config.self().inquiry(), StreamIds.INQUIRY);
        Deadline.await(30, () -> "a connection", () -> agent.doWork() >= 0 && stranger.isConnected());
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(inquiry, aeron);
        agent.onClose();
        driver.close();
    }

    @Test
    @Tag(Suite.MEDIUM)
    void shouldAnswerWhileManyQuestionsCannotBeAnswered() {
        final long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(900);
        for (int stream = ANSWERS + 1; System.nanoTime() - endNs < 0; stream++) {
            send(question(UNREACHABLE, stream));
        }

        final Timing timing = Timing.start();
        awaitStatus();
        timing.elapsedAtMost("a status beside questions that cannot be answered", 1_000);
    }

    @Test
    void shouldAnswerWhoeverAsksAgainOverOnePublication() {
        askOnce();
        final List<Long> first = opened(ANSWERS);
        for (int i = 0; i < 10; i++) {
            askOnce();
        }

        assertThat(opened(ANSWERS)).isEqualTo(first).hasSize(1);
    }

    @Test
    void shouldOpenOnePublicationForARequesterThatHasNotConnectedYet() {
        for (int i = 0; i < 10; i++) {
            assertThat(stranger.offer(message, 0, question(UNREACHABLE, ANSWERS + 1))).isPositive();
        }
        Deadline.await(30, () -> "a publication", () -> agent.doWork() >= 0 && !opened(ANSWERS + 1).isEmpty());
        awaitStatus();

        assertThat(opened(ANSWERS + 1)).hasSize(1);
    }

    @Test
    void shouldTellSitesAloneWhatSecretsCouldBeGuessedFrom() {
        awaitStatus();
        assertThat(answers.get(0).configuration()).contains("auth.7=fingerprint:", "cluster.secret=fingerprint:");
        answers.clear();
        inquiry.close();
        inquiry = new StatusInquiry(aeron, "127.0.0.2", ANSWERS, config.members(), answers::add);
        awaitStatus();
        assertThat(answers.get(0).configuration()).contains("cluster.member.0=").doesNotContain("fingerprint");
    }

    /** Returns the ids of a stream's publications. */
    private List<Long> opened(final int stream) {
        final List<Long> ids = new ArrayList<>();
        aeron.countersReader().forEach((counter, type, key, label) -> {
            if (type == AeronCounters.DRIVER_SENDER_POSITION_TYPE_ID
                && key.getInt(StreamCounter.STREAM_ID_OFFSET) == stream) {
                ids.add(key.getLong(StreamCounter.REGISTRATION_ID_OFFSET));
            }
        });
        return ids;
    }

    @Test
    void shouldRefuseATextThatIsLongerThanItsMessage() {
        final int length = question("aeron:udp", ANSWERS);
        for (final int claimed : new int[] {Integer.MAX_VALUE, -1, 100_000_000, 10}) {
            message.putInt(length - "aeron:udp".length() - Integer.BYTES, claimed);
            send(length);
        }

        awaitStatus();
        assertThat(printed.toString()).containsPattern("WARN \\S+ 1 inquiries refused");
    }

    private void askOnce() {
        answers.clear();
        Deadline.await(30, () -> "a way to ask", () -> inquiry.poll() >= 0 && inquiry.ask(0) != StatusInquiry.NOT_SENT);
        Deadline.await(30, () -> "the status", () -> agent.doWork() + inquiry.poll() >= 0 && !answers.isEmpty());
    }

    private void awaitStatus() {
        Deadline.await(30, () -> "the status", () -> {
            inquiry.ask(0);
            agent.doWork();
            inquiry.poll();
            return !answers.isEmpty();
        });
    }

    private void send(final int length) {
        Deadline.await(30, () -> "room", () -> agent.doWork() >= 0 && stranger.offer(message, 0, length) > 0);
    }

    private int question(final String answerTo, final int stream) {
        final byte[] channel = answerTo.getBytes(StandardCharsets.US_ASCII);
        final SiteStatusRequestEncoder request = new SiteStatusRequestEncoder()
            .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
            .correlationId(1).responseStream(stream).pad1(0).putResponseChannel(channel, 0, channel.length);
        return MessageHeaderEncoder.ENCODED_LENGTH + request.encodedLength();
    }

    private SiteConfig config(final Path directory) {
        final StringBuilder member = new StringBuilder("0,alpha");
        for (int port = PORT; port < PORT + 6; port++) {
            member.append(',').append(HOST).append(':').append(port);
        }
        return new SiteConfig().name("alpha").member(0).members(SiteMember.parseAll(member.toString()))
            .directory(directory).aeronDirectory(driver.aeronDirectoryName())
            .clusterSecret("between sites").participant(7, Participants.digest("open sesame")).conclude();
    }
}
