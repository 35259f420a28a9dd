package io.everbook.site.recovery;

import io.everbook.api.internal.Feature;
import io.everbook.site.Agreement;
import io.everbook.site.Difference;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteList;
import io.everbook.site.config.ValueType;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Compares this site's configuration with the one that a peer reports. Settings that change in a rolling restart may
 * differ, and settings that change through the log may not.
 */
public final class Comparison {
    private static final String SECRET = "cluster.secret";
    private static final String SECRET_ALSO = "cluster.secretAlso";
    private static final String MEMBER = "cluster.member.";
    private static final String TIMEOUT = "timers.heartbeatTimeout";
    private static final String INTERVAL = "timers.heartbeatInterval";
    private static final Pattern ROLLING =
        Pattern.compile("timers\\..*|durability|divergence\\.interval|log\\.termLength|auth.*|cluster\\.secret.*");
    /** With fewer heartbeats per timeout, a healthy leader would be voted out. */
    private static final int HEARTBEATS_A_TIMEOUT = 3;

    private final Map<String, String> here;
    private final Map<String, String> there;
    private final PeerStatus other;

    private Comparison(final String ours, final PeerStatus other) {
        here = parse(ours);
        there = parse(other.configuration());
        this.other = other;
    }

    /** In the order of the agreement. */
    public static List<Difference> of(final String ours, final PeerStatus other) {
        return new Comparison(ours, other).differences();
    }

    private List<Difference> differences() {
        return Stream.concat(here.keySet().stream(), there.keySet().stream()).distinct()
            .filter(key -> isCompared(key) && !Objects.equals(here.get(key), there.get(key)))
            .map(key -> new Difference(key, here.get(key), other.name(), there.get(key), refusal(key))).toList();
    }

    /** Only sites receive the fingerprints of secrets. The initial members are ignored once a list replaces them. */
    private boolean isCompared(final String key) {
        if (Agreement.isSecret(key)) {
            return there.containsKey(SECRET);
        }
        return key.startsWith(MEMBER) ? other.generation() == 0 || SiteList.toldBy(other).number() == 0
            : !key.equals("cluster.sites");
    }

    private String refusal(final String key) {
        if (!ROLLING.matcher(key).matches()) {
            return wayToChange(key);
        }
        if (!Feature.ROLLING_SETTINGS.isIn(other.maxLogicVersion())) {
            return other.name() + " runs an older build, which requires identical settings: upgrade all sites first";
        }
        if (key.startsWith(SECRET) && !(accepts(here, there) && accepts(there, here))) {
            return "To rotate the secret, first add the new secret to every site as " + SECRET_ALSO
                + ", then swap the two secrets on one site at a time, then remove the old secret";
        }
        return (key.equals(TIMEOUT) || key.equals(INTERVAL))
            && !(toleratesHeartbeatsOf(here, there) && toleratesHeartbeatsOf(there, here))
            ? "One site would time out between the other's heartbeats: raise " + TIMEOUT + " on all sites before you"
                + " raise " + INTERVAL + ", and lower them in the opposite order" : "";
    }

    private static String wayToChange(final String key) {
        if (key.startsWith("engine.max")) {
            return "The file must keep the exchange's initial value: restore it, and raise the limit with 'everbook"
                + " limits'";
        }
        if (key.startsWith(MEMBER)) {
            return "Restore the setting, and use 'everbook replace' to add, remove or move sites";
        }
        if (key.startsWith("quarantine")) {
            return "Run the same 'everbook quarantine' on every site";
        }
        return key.matches("engine\\.(risk|fees|allocation)")
            ? "The file must name the policy that the exchange began with, even if a program supplies it; use"
                + " ChangePolicy to switch to another policy"
            : "This setting cannot change. Use the same value on all sites and restart";
    }

    private static boolean accepts(final Map<String, String> site, final Map<String, String> from) {
        return from.get(SECRET).equals(site.get(SECRET)) || from.get(SECRET).equals(site.get(SECRET_ALSO));
    }

    private static boolean toleratesHeartbeatsOf(final Map<String, String> site, final Map<String, String> from) {
        return ValueType.INTEGER.parse(TIMEOUT, site.get(TIMEOUT))
            >= (long) HEARTBEATS_A_TIMEOUT * ValueType.INTEGER.parse(INTERVAL, from.get(INTERVAL));
    }

    private static Map<String, String> parse(final String text) {
        final Map<String, String> values = new LinkedHashMap<>();
        text.lines().forEach(line -> {
            final int equals = line.indexOf('=');
            values.put(equals < 0 ? line : line.substring(0, equals), line.substring(equals + 1));
        });
        return values;
    }
}
