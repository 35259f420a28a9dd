package io.everbook.site.aeron.consensus;

import io.aeron.Aeron;
import io.aeron.AeronCounters;
import io.aeron.Subscription;
import io.everbook.site.SiteMember;
import io.everbook.site.aeron.AeronTexts;
import io.everbook.site.state.CounterIds;
import org.agrona.concurrent.status.CountersReader;

import java.util.regex.Matcher;

/**
 * Releases the log ports of a closed consensus module.
 *
 * <p>During an election, Aeron 1.51.0 removes the ports from its subscription. On shutdown it only closes the
 * subscription, and the driver keeps the ports for up to a second while the stream drains. The next generation's log
 * needs them sooner. Stateless.
 */
public final class LogPorts {
    /** Nothing is published there. */
    private static final int STREAM = 23;

    private LogPorts() {
    }

    /** Call it while no consensus module runs. The driver frees the ports before it handles its next command. */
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
