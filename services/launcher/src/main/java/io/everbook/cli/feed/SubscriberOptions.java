package io.everbook.cli.feed;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.everbook.api.EverbookException;
import io.everbook.cli.support.VenueNames;
import io.everbook.client.Credentials;
import io.everbook.engine.Genesis;
import io.everbook.publish.SubscriberConfig;
import io.everbook.site.ReaderSettings;
import io.everbook.site.SiteConfig;
import io.everbook.site.aeron.driver.HostNameResolver;
import io.everbook.site.aeron.driver.PrivateDrivers;
import io.everbook.site.query.StateClient;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import picocli.CommandLine.Option;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A mixin that connects a subscriber to a site's readers, by IPC or by UDP through an embedded media driver. */
final class SubscriberOptions {
    private static final long IDLE_MAX_NS = 1_000_000;

    @Option(names = "--config", paramLabel = "FILE",
        description = "Configuration file of the site, which supplies the defaults for --live and --requests.")
    private Path config;

    @Option(names = "--live", paramLabel = "IP:PORT",
        description = "Endpoint of the live market data (the site's readers.live).")
    private String live;

    @Option(names = "--requests", paramLabel = "IP:PORT",
        description = "Endpoint for retransmission, snapshot and drop copy requests (the site's readers.requests).")
    private String requests;

    @Option(names = "--address", paramLabel = "IP", defaultValue = "127.0.0.1",
        description = "Local IP address on which to receive data (default: ${DEFAULT-VALUE}).")
    private String address;

    @Option(names = "--ipc", paramLabel = "DIR",
        description = "Connect by IPC instead of UDP, through the readers' media driver in this directory.")
    private String ipc;

    @Option(names = "--seconds", paramLabel = "N", defaultValue = "0",
        description = "Stop after this many seconds (default: run until stopped).")
    private int seconds;

    /** Returns whether the time given by --seconds has elapsed. */
    boolean isOver(final long startedNs) {
        return seconds > 0 && System.nanoTime() - startedNs >= seconds * 1_000_000_000L;
    }

    /** Launches an embedded media driver, or returns null for IPC. */
    MediaDriver driver() {
        return ipc != null ? null : PrivateDrivers.launchEmbedded(new MediaDriver.Context()
            .dirDeleteOnShutdown(true)
            .threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(idleStrategy())
            .nameResolver(new HostNameResolver()));
    }

    static IdleStrategy idleStrategy() {
        return new BackoffIdleStrategy(10, 5, 1_000, IDLE_MAX_NS);
    }

    SubscriberConfig subscriber(final MediaDriver driver, final String credentials) {
        final SubscriberConfig reached = driver == null
            ? SubscriberConfig.ipc(ipc)
            : SubscriberConfig.udp(driver.aeronDirectoryName(), address, live(), requests());
        return reached.as(credentials.getBytes(StandardCharsets.US_ASCII));
    }

    int partition() {
        return config == null ? 1 : SiteConfig.load(config).engine().partition();
    }

    /** Resolves a participant or an account. Their names are not public, so the leader is asked. */
    int id(final String option, final String topic, final String nameOrId, final String credentials) {
        return VenueNames.number(nameOrId).orElseGet(() -> {
            if (config == null || !credentials.startsWith(Genesis.OPERATOR_PARTICIPANT + ":")) {
                throw new EverbookException(option + " is '" + nameOrId + "'; expected an id, because a name needs"
                    + " --config and the operator's credentials");
            }
            try (StateClient state = new StateClient(SiteConfig.load(config).sites(),
                Credentials.of(credentials.getBytes(StandardCharsets.US_ASCII)), address)) {
                return state.rows(topic, nameOrId).stream().findFirst().orElseThrow(() -> new EverbookException(
                    option + " is '" + nameOrId + "', but no " + topic + " has that name")).integer("id");
            }
        });
    }

    private String live() {
        return live != null ? live : required("readers.live", settings().live());
    }

    private String requests() {
        return requests != null ? requests : required("readers.requests", settings().requests());
    }

    private ReaderSettings settings() {
        return config == null ? ReaderSettings.NONE : SiteConfig.load(config).readers();
    }

    private static String required(final String key, final String value) {
        if (value == null) {
            throw new EverbookException("no endpoint for " + key + ": pass --live and --requests, a --config that sets"
                + " readers.live and readers.requests, or --ipc");
        }
        return value;
    }
}
