package io.everbook.site.inquiry;

import io.aeron.Aeron;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.EverbookException;
import io.everbook.protocol.CommandRefusedDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.RecoverKeyEncoder;
import io.everbook.site.SiteConfig;
import io.everbook.site.aeron.driver.HostNameResolver;
import io.everbook.site.aeron.driver.PrivateDrivers;
import io.everbook.site.generation.Attribution;
import io.everbook.site.generation.Generation;
import io.everbook.site.state.Roster;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Sends one member's approval of a new operator key, from that member's host. It blocks the calling thread. */
public final class KeyRecovery {
    private static final long TIMEOUT_S = 30;
    private static final long RESEND_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final SiteConfig config;
    private final Roster roster;
    private Reason response;

    /** Reads the current members from the site's directory, and refuses a site that is not one of them. */
    public KeyRecovery(final SiteConfig config) {
        this.config = config;
        roster = Roster.of(config, Generation.read(config.directory()));
        if (!roster.votes(config.member())) {
            throw new EverbookException(config.name() + " is not a voting member; expected one of "
                + Roster.names(roster.members()));
        }
    }

    /** The sites as this member knows them. */
    public Roster roster() {
        return roster;
    }

    /** Returns NONE if the key is in force, AWAITS_APPROVAL if more members must approve it, or another refusal. */
    public Reason approve(final String name, final String proof, final String reason) {
        final UnsafeBuffer command =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + RecoverKeyEncoder.BLOCK_LENGTH]);
        new RecoverKeyEncoder().wrapAndApplyHeader(command, 0, new MessageHeaderEncoder()).name(name).proof(proof)
            .member(config.member()).members(roster.members().size()).text(new Attribution("", reason).reason())
            .header().partition(config.engine().partition());
        try (MediaDriver driver = PrivateDrivers.launchEmbedded(new MediaDriver.Context().dirDeleteOnShutdown(true)
                .nameResolver(new HostNameResolver())
                .threadingMode(ThreadingMode.SHARED).sharedIdleStrategy(new SleepingMillisIdleStrategy(1)));
            Aeron aeron = Aeron.connect(
                new Aeron.Context().aeronDirectoryName(driver.aeronDirectoryName()).errorHandler(error -> { }));
            SystemSession session = new SystemSession(config, roster, aeron, config.host(),
                (id, timestamp, buffer, offset, length, header) -> onEvents(buffer, offset, length))) {
            sendUntilRefused(session, command);
        }
        return response == Reason.ALREADY_DEFINED ? Reason.NONE : response;
    }

    /** The deciding approval has no response. Its repeat, like that of a lost command, reveals the outcome. */
    private void sendUntilRefused(final SystemSession session, final DirectBuffer command) {
        final long startNs = System.nanoTime();
        long sendNs = startNs;
        response = null;
        while (response == null) {
            final long nowNs = System.nanoTime();
            if (nowNs - startNs > TimeUnit.SECONDS.toNanos(TIMEOUT_S)) {
                throw new EverbookException("no leader responded within " + TIMEOUT_S + " s. Check the sites with"
                    + " 'everbook status', and run this command again on the host of " + config.name());
            }
            if (session.poll(nowNs, true) && response == null && nowNs - sendNs >= 0 && session.send(command)) {
                sendNs = nowNs + RESEND_NS;
            }
            LockSupport.parkNanos(POLL_NS);
        }
    }

    private void onEvents(final DirectBuffer buffer, final int offset, final int length) {
        new EventDispatcher().dispatchAll(buffer, offset, length, new EventListener() {
            @Override
            public void onCommandRefused(final CommandRefusedDecoder event) {
                response = event.reason();
            }
        });
    }
}
