package io.everbook.client;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.Subscription;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.logbuffer.FragmentHandler;
import io.everbook.protocol.ExchangeMovedEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import org.agrona.CloseHelper;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.MutableInteger;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.Collections;
import java.util.function.BooleanSupplier;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

class AeronInquiryLinkTest {
    private static final FragmentHandler UNREAD = (buffer, offset, length, header) -> { };

    private final MediaDriver driver = MediaDriver.launchEmbedded(
        new MediaDriver.Context().threadingMode(ThreadingMode.SHARED).dirDeleteOnShutdown(true));
    private final Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()));
    private final Subscription stays = listen();
    private final Subscription comes = listen();
    private final ClientConfig config =
        new ClientConfig().members(site(0, stays)).localAddress("127.0.0.1").aeron(aeron);
    private final AeronHolder holder = new AeronHolder(config);
    private final AeronInquiryLink link = new AeronInquiryLink(holder, config, AeronInquiryLink.INQUIRIES);

    @AfterEach
    void close() {
        CloseHelper.closeAll(link, aeron, driver);
    }

    @Test
    @Timeout(30)
    void shouldKeepItsStreamsWhenTheExchangeMovesAndOpenANewOneForAQuestion() {
        final int stream = ask(0, stays);
        moveTo(site(0, stays) + "; " + site(1, comes));

        assertThat(ask(0, stays)).isEqualTo(stream);
        assertThat(link.sites()).isEqualTo(2);
        assertThat(openStreams()).isEqualTo(1);
        ask(1, comes);
        assertThat(openStreams()).isEqualTo(2);
    }

    @Test
    @Timeout(30)
    void shouldAskASiteThatHasMovedAtItsNewAddress() {
        ask(0, stays);
        moveTo(site(0, comes));

        ask(0, comes);
        assertThat(link.sites()).isEqualTo(1);
        assertThat(stays.poll(UNREAD, 1)).isZero();
    }

    /** Gives the session of the stream that the question came by. */
    private int ask(final int site, final Subscription at) {
        final MutableInteger session = new MutableInteger();
        until(() -> link.send(site, new UnsafeBuffer(new byte[Long.BYTES]), 0, Long.BYTES));
        until(() -> at.poll((buffer, offset, length, header) -> session.set(header.sessionId()), 1) > 0);
        return session.get();
    }

    private void until(final BooleanSupplier condition) {
        do {
            link.poll((buffer, offset, length) -> { });
            new SleepingMillisIdleStrategy(1).idle();
            assertThat(Thread.currentThread().isInterrupted()).isFalse();
        } while (!condition.getAsBoolean());
    }

    private int openStreams() {
        final MutableInteger count = new MutableInteger();
        aeron.countersReader().forEach(
            (id, type, key, label) -> count.value += type == AeronCounters.DRIVER_PUBLISHER_LIMIT_TYPE_ID ? 1 : 0);
        return count.get();
    }

    private void moveTo(final String members) {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        holder.sites().inspect(buffer, 0, new ExchangeMovedEncoder().wrapAndApplyHeader(buffer, 0,
            new MessageHeaderEncoder()).putMembers(members.getBytes(UTF_8), 0, members.length()).limit());
    }

    private Subscription listen() {
        return aeron.addSubscription("aeron:udp?endpoint=127.0.0.1:0", AeronInquiryLink.INQUIRIES);
    }

    private static String site(final int id, final Subscription inquiries) {
        while (inquiries.resolvedEndpoint() == null) {
            Thread.onSpinWait();
        }
        return id + ",site," + String.join(",", Collections.nCopies(6, inquiries.resolvedEndpoint()));
    }
}
