package io.everbook.standby;

import io.everbook.api.Epoch;
import io.everbook.api.EverbookException;
import io.everbook.client.Credentials;
import io.everbook.protocol.StandbyAction;
import io.everbook.site.PeerStatus;
import io.everbook.site.Site;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteMember;
import io.everbook.site.SiteStatuses;
import io.everbook.site.aeron.validation.PlainText;
import io.everbook.site.generation.AdminRequest;
import io.everbook.site.generation.Attribution;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Starts and administers standbys: the Java equivalent of {@code everbook promote} and {@code everbook standby}. The
 * site may run in this process or another. The methods block, and a refused request throws an {@link EverbookException}
 * with the reason. Not thread safe.
 */
public final class Standby {
    private static final long STATUS_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private final SiteConfig config;
    private String host;
    private Credentials person;
    private SiteMember site;

    /**
     * Creates a client for admin requests.
     *
     * @param config the configuration of the target site. A member's configuration selects the standby that holds the
     *     promotion right.
     */
    public Standby(final SiteConfig config) {
        this.config = config;
        host = config.host();
    }

    /**
     * Starts a standby in this process. The returned site remains valid if the standby becomes a member.
     *
     * @param config a concluded configuration with {@code site.role=STANDBY}.
     * @return the site.
     */
    public static Site launch(final SiteConfig config) {
        if (!config.standbys().isStandby()) {
            throw new EverbookException(config.name() + " is a member; set site.role=STANDBY to run a standby");
        }
        return Site.launch(config);
    }

    /**
     * Selects a target other than the configured site.
     *
     * @param name the target's name.
     * @return this.
     */
    public Standby site(final String name) {
        site = find(name);
        return this;
    }

    /**
     * Sets the address at which this machine receives responses.
     *
     * @param address an IP address; the default is that of the configured site.
     * @return this.
     */
    public Standby host(final String address) {
        host = address;
        return this;
    }

    /**
     * Attributes the request to a person in the log.
     *
     * @param credentials the credentials of a SYSTEM key of the operator.
     * @return this.
     */
    public Standby person(final Credentials credentials) {
        person = credentials;
        return this;
    }

    /**
     * Promotes the site and waits until the new generation has a leader.
     *
     * @param promotion the options.
     * @return the report of which records and commands were kept.
     */
    public PromotionReport promote(final Promotion promotion) {
        final AdminRequest order = promotion.order(this::bit);
        final boolean isOwn = config.standbys().isStandby() || !promotion.isForDesignatedStandby();
        return PromotionReport.parse(ask(site != null ? site : isOwn ? config.self() : designatedStandby(), order));
    }

    /**
     * Transfers the promotion right to another standby, through the log.
     *
     * @param to the name of another standby.
     * @param reason the reason to record in the log.
     * @param force true if the current holder is permanently lost.
     */
    public void passRight(final String to, final String reason, final boolean force) {
        final AdminRequest order = new AdminRequest(StandbyAction.PASS_RIGHT, bit(to), force, false, mandate(reason));
        ask(site != null ? site : force ? find(to) : designatedStandby(), order);
    }

    /**
     * Lets members continue after a cold start without confirmation from the standbys. If a standby has been promoted,
     * this causes a split brain.
     *
     * @param reason the reason to record in the log.
     * @return the names of the members that were waiting.
     */
    public List<String> override(final String reason) {
        final AdminRequest order = new AdminRequest(StandbyAction.OVERRIDE, 0, false, false, mandate(reason));
        final List<String> waiting = statuses().filter(each -> each.notReady().startsWith("OUTAGE"))
            .map(PeerStatus::name).toList();
        if (waiting.isEmpty()) {
            throw new EverbookException("no member reports that it is waiting for a standby");
        }
        waiting.forEach(name -> ask(find(name), order));
        return waiting;
    }

    static Attribution mandate(final String reason) {
        if (reason == null || reason.isBlank()) {
            throw new EverbookException("a reason is required; it is recorded in the log");
        }
        return new Attribution("", reason);
    }

    private String ask(final SiteMember whom, final AdminRequest order) {
        try (AdminRequestClient orders = new AdminRequestClient(config, host, person)) {
            final AdminRequest.Response answer = orders.ask(whom, order);
            if (!answer.isDone()) {
                throw new EverbookException(PlainText.of(answer.text()));
            }
            return answer.text();
        }
    }

    /** Trusts the site with the most records. If the log designates no standby, picks the one with the most records. */
    private SiteMember designatedStandby() {
        final List<PeerStatus> best = statuses()
            .sorted(Comparator.comparingLong(PeerStatus::epoch).thenComparingLong(PeerStatus::sequence).reversed())
            .toList();
        return config.sites().stream().filter(each -> !best.isEmpty() && each.id() == best.get(0).heir()).findFirst()
            .or(() -> best.stream().filter(each -> each.standby() != null).findFirst().map(each -> find(each.name())))
            .orElseThrow(() -> new EverbookException("no standby responds"));
    }

    private Stream<PeerStatus> statuses() {
        return SiteStatuses.ask(config, host, STATUS_NS).values().stream();
    }

    private int bit(final String name) {
        final int id = find(name).id();
        if (id >= Epoch.SITES) {
            throw new EverbookException(name + " has the id " + id + ": only sites with ids up to 31 can become"
                + " members");
        }
        return 1 << id;
    }

    private SiteMember find(final String name) {
        return config.sites().stream().filter(each -> each.name().equals(name.strip())).findFirst().orElseThrow(() ->
            new EverbookException("there is no site " + name + " among cluster.members and cluster.standbys"));
    }
}
