package io.everbook.site;

import io.everbook.api.EverbookException;
import io.everbook.engine.MatchingEngine;
import io.everbook.site.idle.CpuPlan;
import io.everbook.site.state.KnownSites;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Validates a site's configuration. Each error names the key. Stateless.
 */
final class SiteChecks {
    private SiteChecks() {
    }

    /** {@return the value} */
    static <T> T must(final String key, final T value, final boolean holds, final String be) {
        require(holds, key + "=" + value + " must be " + be);
        return value;
    }

    static long nanos(final String key, final long milliseconds) {
        return TimeUnit.MILLISECONDS.toNanos(must(key, milliseconds, milliseconds >= 0, "at least 0"));
    }

    static long idleNs(final int microseconds) {
        return TimeUnit.MICROSECONDS.toNanos(
            must("site.idleUs", microseconds, microseconds >= 1 && microseconds <= 10_000, "from 1 to 10000"));
    }

    static String cpus(final String list) {
        CpuPlan.parse(list);
        return list;
    }

    static int logicVersion(final int version) {
        return must("cluster.initialLogicVersion", version, version >= 1 && version <= MatchingEngine.LOGIC_VERSION,
            "from 1 to " + MatchingEngine.LOGIC_VERSION);
    }

    static int termLength(final int length) {
        return must("log.termLength", length, Integer.bitCount(length) == 1 && length >= 1 << 16,
            "a power of two from 65536 to 1073741824");
    }

    static void whole(final SiteConfig config, final boolean hasParticipants) {
        requireSet("site.name", config.name());
        requireSet("site.dir", config.directory());
        requireSet("site.aeronDir", config.aeronDirectory());
        requireSet("cluster.secret", config.clusterSecret());
        standbys(config, config.standbys());
        SiteMember.check(KnownSites.configured(config), config.member(), config.name());
        require(hasParticipants, "no auth.<participant> is set, so no client could connect; set at least one");
    }

    private static void standbys(final SiteConfig config, final StandbySettings standbys) {
        final List<SiteMember> sites = KnownSites.configured(config);
        final boolean isListed = standbys.sites().stream().anyMatch(site -> site.id() == config.member());
        for (final SiteMember standby : standbys.sites()) {
            require(standby.id() >= 0 && sites.stream().noneMatch(other -> other != standby
                && (other.id() == standby.id() || other.name().equals(standby.name())
                || other.consensus().equals(standby.consensus()))),
                "cluster.standbys: " + standby.name() + " needs an id, a name and ports that no other site has");
        }
        require(isListed || !standbys.isStandby(),
            "site.role=STANDBY, but site.member=" + config.member() + " is not among cluster.standbys");
        require(!isListed || standbys.isStandby(),
            "site.member=" + config.member() + " is among cluster.standbys: set site.role=STANDBY");
        require(!isListed || !config.members().isEmpty(), "cluster.members must be set");
        must("standby.catchUp", standbys.catchUp(), standbys.catchUp() > 0, "at least 1");
        for (final String source : standbys.sources()) {
            require(!source.equals(config.name()) && sites.stream().anyMatch(s -> s.name().equals(source)),
                "standby.sources: " + source + " is not the name of another site");
        }
    }

    private static void requireSet(final String key, final Object value) {
        require(value != null && !value.toString().isBlank(), key + " must be set");
    }

    static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new EverbookException(otherwise);
        }
    }
}
