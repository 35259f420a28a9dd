package io.everbook.cli.doctor;

import io.everbook.cli.support.EngineTime;
import io.everbook.cli.support.LogicVersions;
import io.everbook.client.connection.HostNames;
import io.everbook.site.IpEndpoint;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteList;
import io.everbook.site.SiteMember;
import io.everbook.site.SiteRules;
import io.everbook.site.SiteSurvey;
import io.everbook.site.TimerProfile;
import io.everbook.site.aeron.driver.PathMtu;
import io.everbook.site.aeron.driver.PathProbe;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Checks the site's own address and ports, and each peer's reachability, round-trip time, clock and settings. */
final class NetworkChecks {
    private static final long ASK_NS = TimeUnit.MILLISECONDS.toNanos(1_500);
    private static final long PATHS_NS = TimeUnit.SECONDS.toNanos(3);
    private static final long REST_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final String FIREWALL =
        "allow UDP in both directions; everbook network --config FILE generates the rules";

    private final Map<Integer, PeerStatus> running = new HashMap<>();
    private final Map<Integer, Long> aheadNs = new HashMap<>();
    private final SiteConfig config;
    private final Machine machine;
    private final Findings findings;
    private final Set<Integer> members = new HashSet<>();
    private List<SiteMember> peers;

    NetworkChecks(final SiteConfig config, final Machine machine, final Findings findings) {
        this.config = config;
        this.machine = machine;
        this.findings = findings;
        SiteRules.members(config).forEach(site -> members.add(site.id()));
    }

    /** Runs the checks and returns whether the local site is running. */
    boolean run(final long waitNs) {
        final List<String> unresolved = HostNames.SYSTEM.await(config.sites().stream().flatMap(SiteMember::endpoints));
        unresolved.forEach(name -> findings.wrong("address", "cannot resolve the host name " + name,
            "check its spelling in cluster.members, the DNS server and /etc/hosts"));
        if (config.self().endpoints().map(IpEndpoint::host).anyMatch(unresolved::contains)) {
            return false;
        }
        try (Probes probes = new Probes(config, machine)) {
            ask();
            ownPorts(probes);
            tunnel();
            PathMtu.ofInterfaces(config).forEach(this::mtu);
            probe(probes, waitNs);
            probePaths();
            LogicVersions.of(running.values()).ifPresent(
                logic -> findings.add("logic", !logic.isOutdated(), logic.finding(), LogicVersions.FIX));
            running.values().stream().filter(PeerStatus::leads).map(EngineTime::new)
                .forEach(time -> findings.add("engine-time", !time.isAhead(), time.finding(), EngineTime.FIX));
            running.values().stream().filter(PeerStatus::leads)
                .forEach(leader -> OrderLimitCheck.run(leader, findings));
        } catch (final IOException ex) {
            findings.wrong("address", "cannot bind to " + config.host() + ": " + ex.getMessage(),
                "bring up the tunnel or interface with that address, or correct site.member or cluster.members");
        }
        return running.containsKey(config.member());
    }

    /** Returns the statuses of the sites that responded to {@link #run}. */
    Collection<PeerStatus> statuses() {
        return running.values();
    }

    /** Polls the running sites. The response with the least delay gives the best estimate of a clock offset. */
    private void ask() {
        try (SiteSurvey survey = new SiteSurvey(config, config.host())) {
            for (final long endNs = System.nanoTime() + ASK_NS; System.nanoTime() - endNs < 0;) {
                survey.poll();
                running.putAll(survey.statuses());
                running.forEach((id, status) -> aheadNs.merge(id, status.wallNs() - machine.wallNs(), Math::max));
                LockSupport.parkNanos(REST_NS);
            }
            follow(survey.list());
        }
    }

    /** The running sites have a newer list if this site was stopped during a replacement, or has lost its directory. */
    private void follow(final SiteList list) {
        peers = list.sites().stream().filter(site -> site.id() != config.member()).toList();
        if (list.number() > config.known().list().number()) {
            members.removeAll(running.keySet());
            running.values().stream().filter(site -> site.standby() == null)
                .forEach(site -> members.add(site.member()));
        }
    }

    private void ownPorts(final Probes probes) {
        final PeerStatus own = running.get(config.member());
        if (own != null) {
            findings.add("site", own.notReady().isEmpty(), config.name() + " runs as " + own.roleName()
                + (own.notReady().isEmpty() ? "" : ", not ready: " + own.notReady()), "fix the other failed checks");
            return;
        }
        final Optional<ProcessHandle> process = process();
        if (process.isPresent()) {
            findings.wrong("site", "process " + process.get().pid() + " holds site.dir but does not respond",
                "if the site has just started, try again; otherwise read its log");
            return;
        }
        final List<String> taken = Probes.endpoints(config.self()).filter(port -> !opens(probes, port)).toList();
        findings.add("ports", taken.isEmpty(), taken.isEmpty() ? "the site's six ports are free" : "in use: " + taken,
            "stop the program that uses them (see 'ss -ulpn'), or change the site's ports in cluster.members");
    }

    /**
     * Finds the process that owns the directory, so that its ports are left free while it starts. The lock is not
     * tested, because holding it even briefly could make that start fail.
     */
    private Optional<ProcessHandle> process() {
        try {
            final Path lock = config.directory().resolve("site.lock");
            final Instant locked = Files.getLastModifiedTime(lock).toInstant().plusSeconds(1);
            return ProcessHandle.of(Long.parseLong(Files.readString(lock).lines().findFirst().orElse("")))
                .filter(process -> process.info().startInstant().filter(locked::isAfter).isPresent());
        } catch (final IOException | NumberFormatException none) {
            return Optional.empty();
        }
    }

    private static boolean opens(final Probes probes, final String endpoint) {
        try {
            probes.open(IpEndpoint.address(endpoint));
            return true;
        } catch (final IOException ex) {
            return false;
        }
    }

    private void tunnel() {
        final String trouble = SiteRules.outsideTunnel(config);
        findings.add("tunnel", trouble == null, Objects.requireNonNullElse(trouble, "no traffic outside a tunnel was"
            + " detected"),
            "generate the WireGuard files: everbook network --config FILE --endpoint SITE=ADDRESS:PORT");
    }

    private void probe(final Probes probes, final long waitNs) throws IOException {
        peers.stream().filter(peer -> !running.containsKey(peer.id())).forEach(probes::aimAt);
        final boolean isAwaited = peers.stream().anyMatch(peer -> !running.containsKey(peer.id()));
        final long endNs = System.nanoTime() + (isAwaited ? waitNs : 0);
        while (System.nanoTime() - endNs < 0) {
            probes.poll();
            LockSupport.parkNanos(REST_NS);
        }
        for (final SiteMember peer : peers) {
            if (running.containsKey(peer.id())) {
                ofRunning(peer, running.get(peer.id()));
            } else {
                ofProbed(peer, probes.to(peer));
            }
        }
    }

    /** Allows for network delay, which makes the peer's clock appear to be behind. */
    private void ofRunning(final SiteMember peer, final PeerStatus status) {
        findings.add("reach", true, peer.name() + " is running and responds", null);
        final Long us = status.figures().get("roundTripUsTo" + config.member());
        final long roundTripNs = us == null ? 0 : TimeUnit.MICROSECONDS.toNanos(us);
        if (us != null) {
            roundTrip(peer, roundTripNs);
        }
        leaderProbe(peer, status);
        final long ahead = aheadNs.get(peer.id());
        final long allowanceNs = TimerProfile.LAN.maxRoundTripNs() + roundTripNs;
        clock(peer, ahead >= 0 ? ahead : Math.min(0, ahead + allowanceNs));
        settings(peer, SiteRules.difference(config, status));
    }

    /** Reports only members of this release whose own site runs, because only those listen. */
    private void leaderProbe(final SiteMember peer, final PeerStatus status) {
        final PeerStatus own = running.get(config.member());
        final Long reaches = own == null ? null : own.figures().get("probeReaches" + peer.id());
        if (reaches != null && status.figures().containsKey("probeReaches" + config.member())) {
            findings.add("leader-probe", reaches == 1, "the TCP port " + peer.consensus() + " of " + peer.name()
                + (reaches == 1 ? " responds" : " does not respond, so its failure is noticed later"),
                "allow TCP to that port from the other members");
        }
    }

    private void ofProbed(final SiteMember peer, final List<Probes.Route> routes) {
        final Probes.Route best = Collections.min(routes, Comparator.comparingLong(route -> route.roundTripNs));
        if (!findings.add("reach", best.isOpen(), peer.name() + (best.isOpen() ? " responds to probes" : " does not"
            + " respond"),
            "start that site, or run doctor with --wait 60 on both hosts at the same time; otherwise " + FIREWALL)) {
            return;
        }
        final List<String> shut = shut(routes);
        findings.add("firewall", shut.isEmpty(),
            shut.isEmpty() ? "all ports of " + peer.name() + " respond" : "no response from " + shut, FIREWALL);
        if (!shut.contains(peer.consensus())) {
            mtu(PathMtu.to(config, peer,
                routes.stream().filter(Probes.Route::isOpen).mapToInt(route -> route.length).max().orElseThrow()));
        }
        roundTrip(peer, best.roundTripNs);
        clock(peer, best.aheadNs);
        settings(peer, best.isAgreed ? null : "a setting or the cluster secret differs on " + peer.name());
    }

    /** Probes the paths to the running sites. Those of earlier releases do not respond, and get no finding. */
    private void probePaths() throws IOException {
        final Map<SiteMember, PathProbe> paths = new LinkedHashMap<>();
        try {
            for (final SiteMember peer : peers) {
                if (running.containsKey(peer.id())) {
                    paths.put(peer, new PathProbe(config, peer));
                }
            }
            final long endNs = System.nanoTime() + PATHS_NS;
            while (ended(paths).size() < paths.size() && System.nanoTime() - endNs < 0) {
                LockSupport.parkNanos(REST_NS);
            }
            ended(paths).forEach(this::mtu);
        } finally {
            CloseHelper.quietCloseAll(paths.values());
        }
    }

    private List<PathMtu> ended(final Map<SiteMember, PathProbe> paths) {
        return paths.entrySet().stream().filter(path -> path.getValue().poll(System.nanoTime()))
            .map(path -> PathMtu.to(config, path.getKey(), path.getValue().longest())).toList();
    }

    private void mtu(final PathMtu path) {
        findings.add("mtu", path.fits(), path.finding(), path.fix());
    }

    private static List<String> shut(final List<Probes.Route> routes) {
        return routes.stream().filter(route -> route.length == Probe.LENGTH && !route.isOpen())
            .map(route -> route.endpoint).toList();
    }

    private void roundTrip(final SiteMember peer, final long tookNs) {
        final long limitNs = SiteRules.maxRoundTripNs(config);
        findings.add("round-trip", tookNs <= limitNs || !votesWith(peer), Findings.millis(tookNs) + " to " + peer.name()
            + (votesWith(peer) ? "; the timers allow " + Findings.millis(limitNs) : ""),
            tookNs <= TimerProfile.AUTO.maxRoundTripNs() ? "timers.profile=AUTO on all sites"
                : "make " + peer.name() + " a standby; no timer profile supports this round-trip time");
    }

    private void clock(final SiteMember peer, final long ahead) {
        findings.add("clock", Math.abs(ahead) <= SiteRules.CLOCK_LIMIT_NS, "the clock of " + peer.name() + " is "
            + Findings.millis(Math.abs(ahead)) + (ahead < 0 ? " behind" : " ahead"),
            "on both hosts: systemctl enable --now chrony; chronyc tracking");
    }

    /**
     * Compares members only. A standby may have its own timers, and its other settings are checked when it replicates.
     */
    private void settings(final SiteMember peer, final String difference) {
        if (votesWith(peer)) {
            findings.add("settings", difference == null,
                Objects.requireNonNullElse(difference, peer.name() + " has the same settings"),
                "make the configuration files identical except for the site.* and readers.* keys");
        }
    }

    private boolean votesWith(final SiteMember peer) {
        return members.contains(peer.id()) && members.contains(config.member());
    }
}
