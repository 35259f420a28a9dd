package io.everbook.standby;

import io.everbook.api.Epoch;
import io.everbook.api.EverbookException;
import io.everbook.client.Credentials;
import io.everbook.protocol.StandbyAction;
import io.everbook.site.IpEndpoint;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteList;
import io.everbook.site.SiteMember;
import io.everbook.site.SiteRules;
import io.everbook.site.aeron.validation.PlainText;
import io.everbook.site.generation.AdminRequest;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

import static io.everbook.standby.Plan.require;

/**
 * Adds, removes or replaces sites while the exchange runs. New sites replicate as standbys until they have caught up.
 * The members then hand over to the new members in a planned migration, and the old sites are removed from the list.
 * Each step is derived from the sites' current status, so repeating an interrupted change resumes it. Not thread safe.
 */
public final class Replacement {
    /** Longer than an election takes. */
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final int HOST_NAMES_VERSION = 8;
    private static final Duration ANSWERS = Duration.ofSeconds(3);
    private static final Duration PROGRESS = Duration.ofSeconds(5);

    private final SiteConfig config;
    private String host;
    private Credentials person;
    private Duration wait = Duration.ofMinutes(10);
    private Consumer<String> progress = line -> { };
    private ReplacementStatusPoller sites;
    private ReplacementProgress reporter;
    private SiteChange request;

    /**
     * Creates a replacement.
     *
     * @param config the configuration of any site, which supplies the addresses and the cluster secret.
     */
    public Replacement(final SiteConfig config) {
        this.config = config;
        host = config.host();
    }

    /**
     * Sets the address at which this machine receives responses.
     *
     * @param address an IP address; the default is that of the configured site.
     * @return this.
     */
    public Replacement host(final String address) {
        host = address;
        return this;
    }

    /**
     * Attributes the request to a person in the log.
     *
     * @param credentials the credentials of a SYSTEM key of the operator.
     * @return this.
     */
    public Replacement person(final Credentials credentials) {
        person = credentials;
        return this;
    }

    /**
     * Sets the timeout for a new site to start. The same timeout applies again to its catch-up.
     *
     * @param timeout the timeout; the default is ten minutes.
     * @return this.
     */
    public Replacement waitFor(final Duration timeout) {
        wait = timeout;
        return this;
    }

    /**
     * Sets the consumer of progress messages, which include the commands to set up a new site and to undo a step.
     *
     * @param lines receives one line per call.
     * @return this.
     */
    public Replacement progress(final Consumer<String> lines) {
        progress = lines;
        return this;
    }

    /**
     * Applies a change and blocks until it is complete.
     *
     * @param change the sites to add and remove.
     * @return the voting members after the change.
     * @throws EverbookException if a step fails. The exchange continues in the state after the last completed step.
     */
    public List<SiteMember> run(final SiteChange change) {
        try (ReplacementStatusPoller onlooker = new ReplacementStatusPoller(config, host)) {
            sites = onlooker;
            request = change;
            reporter = new ReplacementProgress(progress, sites);
            final Plan plan = plan(change);
            final SiteSet unlisted = plan.coming().only(site -> !sites.list().sites().contains(site));
            if (unlisted.stream().anyMatch(sites.members()::has)) {
                migrate(plan, sites.members().without(unlisted), change);
            }
            welcome(plan, unlisted);
            awaitLevel(plan);
            migrate(plan, plan.members(), change);
            dismiss(plan);
            reporter.done();
            return plan.members().all();
        }
    }

    private Plan plan(final SiteChange change) {
        sites.sees(() -> sites.trouble(sites.listed()).isEmpty(), ANSWERS);
        requireWell(SiteSet.NONE);
        require(sites.leader().orElseThrow().logicVersion() >= SiteList.LOGIC_VERSION,
            "replacing sites requires logic version " + SiteList.LOGIC_VERSION + "; run 'everbook upgrade commit'");
        final Plan plan = change.plan(sites.list(), sites.members());
        require(sites.leader().orElseThrow().logicVersion() >= HOST_NAMES_VERSION
                || plan.coming().stream().flatMap(SiteMember::endpoints).allMatch(IpEndpoint::isEndpoint),
            "host names require logic version " + HOST_NAMES_VERSION + ", because older sites cannot read them; use IP"
                + " addresses, or upgrade every site and run 'everbook upgrade commit'");
        require(plan.members().stream().allMatch(site -> site.id() < Epoch.SITES),
            "only sites with ids up to " + (Epoch.SITES - 1) + " can vote in a new generation");
        requireWell(plan.staying());
        plan.staying().stream().forEach(this::requireAlike);
        reporter.planned(plan);
        return plan;
    }

    /** A site is listed only once it runs, because starting members wait for every listed standby. */
    private void welcome(final Plan plan, final SiteSet unlisted) {
        if (!unlisted.isEmpty()) {
            sites.alsoAsk(unlisted);
            reporter.howToStart(unlisted);
            unlisted.stream().forEach(this::awaitStart);
            requireWell(plan.staying());
            publish(sites.listed().with(unlisted), plan.staying().with(unlisted));
            reporter.listed(unlisted);
        }
    }

    private void awaitStart(final SiteMember site) {
        require(sites.sees(() -> sites.of(site).isPresent(), wait), site.name() + " does not respond at "
            + site.inquiry() + " as site " + site.id() + " with the cluster secret. Start it, and run the command"
            + " again");
        require(sites.of(site).orElseThrow().name().equals(site.name()),
            "the site at " + site.inquiry() + " is not named " + site.name());
        requireAlike(site);
    }

    private void awaitLevel(final Plan plan) {
        final long startNs = System.nanoTime();
        while (!sites.sees(() -> sites.trouble(plan.coming()).isEmpty(), PROGRESS)) {
            requireWell(plan.staying());
            require(System.nanoTime() - startNs < wait.toNanos(),
                sites.trouble(plan.coming()) + ". Run the command again to continue");
            reporter.catchingUp(plan.coming());
        }
    }

    private void migrate(final Plan plan, final SiteSet members, final SiteChange change) {
        requireWell(members);
        final SiteSet before = sites.members();
        if (!before.isSameAs(members)) {
            require(!members.isEmpty(), "the only member cannot change its address; replace it with a new site"
                + " instead");
            publish(sites.listed(), members);
            final PromotionReport report = ask(members.stream().filter(before::has).findFirst()
                .orElse(members.all().get(0)), new AdminRequest(StandbyAction.MOVE, members.bits(), false, false,
                change.mandate()));
            reporter.migrated(plan, before, members, report.lastSequence());
            sites.sees(() -> sites.members().isSameAs(members), TIMEOUT);
        }
    }

    private PromotionReport ask(final SiteMember site, final AdminRequest order) {
        try (AdminRequestClient orders = new AdminRequestClient(config, host, person)) {
            return PromotionReport.parse(await(() -> orders.ask(site, order)));
        }
    }

    /** Keeps polling the sites while a request runs. */
    private String await(final Supplier<AdminRequest.Response> request) {
        final CompletableFuture<AdminRequest.Response> answer =
            CompletableFuture.supplyAsync(request, task -> new Thread(task).start());
        sites.sees(answer::isDone, Duration.ofDays(1));
        require(answer.join().isDone(), PlainText.of(answer.join().text()));
        return answer.join().text();
    }

    /** Waits until the new members are healthy, because the old sites are needed to undo the change. */
    private void dismiss(final Plan plan) {
        requireWell(plan.members());
        require(sites.members().isSameAs(plan.members()),
            sites.members() + " are now the members: another request is changing the sites");
        if (!plan.keeps() && !plan.leaving().isEmpty()) {
            publish(sites.listed().without(plan.leaving()), plan.members());
            reporter.dismissed(plan.leaving());
        }
    }

    /** One member checks the new list and adopts it. The other sites learn it from the beacons. */
    private void publish(final SiteSet wanted, final SiteSet mustHear) {
        final SiteList before = sites.list();
        final boolean isKnown = before.number() > 0 && sites.listed().equals(wanted) && sites.have(mustHear, before);
        if (!isKnown) {
            final SiteList next = before.next(wanted.all());
            try (AdminRequestClient orders = new AdminRequestClient(config, host, person)) {
                mustHear.with(sites.members()).only(sites.members()::has).stream()
                    .filter(site -> sites.of(site).filter(each -> each.figures().containsKey(PeerStatus.PROTOCOL))
                        .isPresent())
                    .findFirst().ifPresent(site -> await(() -> orders.changeList(site, next, request)));
                require(orders.sendList(sites.listed().with(wanted).all(), next,
                    () -> sites.pollOnce(() -> sites.have(mustHear, next))), "not all of " + mustHear
                        + " accepted the new list of sites: a site is down, or another request is changing the list."
                        + " Run the command again");
            }
        }
    }

    private void requireWell(final SiteSet some) {
        require(sites.sees(() -> sites.trouble(some).isEmpty(), TIMEOUT), sites.trouble(some));
    }

    /** A new site's file is expected to list other members than the initial ones. */
    private void requireAlike(final SiteMember site) {
        sites.of(site).stream().flatMap(status -> SiteRules.differences(config, status).stream())
            .filter(each -> !each.key().startsWith("cluster.member.")).findFirst().ifPresent(each -> {
                throw new EverbookException(each.what() + ": all sites must have the same settings before sites are"
                    + " replaced");
            });
    }
}
