package io.everbook.site.consensus;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.Subscription;
import io.everbook.site.SiteMember;
import io.everbook.site.aeron.AeronTexts;
import io.everbook.site.state.CounterIds;
import org.agrona.concurrent.status.CountersReader;

import java.util.regex.Matcher;

/**
 * Frees the ports at which a consensus module that was closed received the log.
 *
 * <p>In an election Aeron 1.51.0 takes them off its subscription. At its end it only closes that, and the driver keeps
 * them until the stream has drained, up to a second later. The next generation's log needs them before.
 */
public final class LogPorts {
    /** Nothing is published there. */
    private static final int STREAM = 23;

    private LogPorts() {
    }

    /** While no consensus module runs. The driver has freed them before it does what it is asked next. */
    public static void free(final Aeron aeron, final SiteMember self) {
        final CountersReader counters = aeron.countersReader();
        CounterIds.ofType(counters, AeronCounters.DRIVER_RECEIVE_CHANNEL_STATUS_TYPE_ID)
            .mapToObj(id -> AeronTexts.LOG_CHANNEL.matcher(counters.getCounterLabel(id)))
            .filter(Matcher::lookingAt)
            .forEach(channel -> free(aeron, self, channel.group(1)));
    }

    /** Subscriptions with one tag share their ports. */
    private static void free(final Aeron aeron, final SiteMember self, final String tag) {
        try (Subscription log = aeron.addSubscription("aeron:udp?control-mode=manual|tags=" + tag, STREAM)) {
            log.asyncRemoveDestination("aeron:udp?endpoint=" + self.log());
            log.asyncRemoveDestination("aeron:udp?endpoint=" + self.catchup());
        }
    }
}
