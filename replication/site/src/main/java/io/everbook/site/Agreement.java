package io.everbook.site;

import io.everbook.api.internal.Internal;
import io.everbook.client.Credentials;
import io.everbook.client.connection.Mtu;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Renders the settings that sites compare with each other, for {@link SiteConfig#agreement()}. Stateless.
 *
 * @hidden
 */
@Internal
public final class Agreement {
    private static final int LENGTH_MAX = 60_000;

    private Agreement() {
    }

    /**
     * The entry {@code log.batches} is not a setting. It keeps a build that splits batched commands from joining older
     * builds, which would make one record of a whole batch.
     */
    static String render(final SiteConfig config) {
        final StringBuilder text = new StringBuilder();
        for (final SiteMember each : config.members()) {
            text.append("cluster.member.").append(each.id()).append('=').append(each.render()).append('\n');
        }
        config.engine().canonical().lines().forEach(line -> text.append("engine.").append(line).append('\n'));
        return text.append(config.timers().canonical())
            .append("durability=").append(config.durability()).append('\n')
            .append("divergence.interval=").append(TimeUnit.NANOSECONDS.toMillis(config.divergenceIntervalNs()))
            .append("\nlog.termLength=").append(config.logTermLength()).append('\n')
            .append("log.mtuLength=").append(Mtu.MAX_FRAME).append('\n')
            .append("log.batches=1\n")
            .append(config.clusterSecret().canonical())
            .append(config.participants().canonical(LENGTH_MAX - text.length()))
            .append(config.quarantine().canonical())
            .toString();
    }

    /**
     * {@return the settings to report; only sites get the fingerprints of secrets}
     *
     * @param config          of this site.
     * @param responseChannel that the answer goes to.
     */
    public static String reportedTo(final SiteConfig config, final String responseChannel) {
        final String reported = config.agreement() + config.known().list().statusLine();
        return isAtSite(config, responseChannel) ? reported
            : reported.lines().filter(line -> !isSecret(line)).collect(Collectors.joining("\n", "", "\n"));
    }

    /**
     * {@return whether a channel leads to the machine of a site}
     *
     * @param config  that lists the sites.
     * @param channel an Aeron URI.
     */
    public static boolean isAtSite(final SiteConfig config, final String channel) {
        final String endpoint = Credentials.endpoint(channel);
        return config.sites().stream().anyMatch(member -> endpoint.startsWith(member.inquiryHost() + ':'));
    }

    /**
     * {@return whether a setting holds the fingerprint of a secret}
     *
     * @param line of an agreement.
     */
    public static boolean isSecret(final String line) {
        return line.startsWith("auth") || line.startsWith("cluster.secret");
    }

    /**
     * {@return a hash: the upper half of settings that affect records, the lower of all but secrets and sites}
     *
     * @param agreement as rendered.
     */
    public static long hash(final String agreement) {
        final List<String> deciding =
            agreement.lines().filter(line -> line.startsWith("engine.") || line.startsWith("quarantine")).toList();
        final List<String> open =
            agreement.lines().filter(line -> !isSecret(line) && !line.startsWith("cluster.member.")).toList();
        return (long) deciding.hashCode() << Integer.SIZE | Integer.toUnsignedLong(open.hashCode());
    }
}
