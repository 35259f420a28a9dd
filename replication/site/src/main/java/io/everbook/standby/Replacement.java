package io.everbook.standby;

import io.everbook.api.Epoch;
import io.everbook.api.EverbookException;
import io.everbook.client.Credentials;
import io.everbook.protocol.StandbyAction;
import io.everbook.site.PeerStatus;
import io.everbook.site.SiteConfig;
import io.everbook.site.SiteList;
import io.everbook.site.SiteMember;
import io.everbook.site.SiteRules;
import io.everbook.site.generation.Order;
import io.everbook.site.guard.PlainText;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Changes the sites of an exchange while it runs. New ones follow as standbys until they are level, the members hand
 * over to the new members at one record of their log, and those that leave are taken off the list. Each step goes by
 * what the sites say, so the same change, asked for again, goes on where it was broken off. Not thread-safe.
 */
public final class Replacement {
    /** Longer than an election takes. */
    private static final Duration PATIENCE = Duration.ofSeconds(15);
    private static final Duration ANSWERS = Duration.ofSeconds(3);
    private static final Duration PROGRESS = Duration.ofSeconds(5);

    private final SiteConfig config;
    private String host;
    private Credentials person;
    private Duration wait = Duration.ofMinutes(10);
    private Consumer<String> progress = line -> { };
    private Onlooker sites;

    /**
     * Prepares it.
     *
     * @param config of any site: names the others, and holds their secret.
     */
    public Replacement(final SiteConfig config) {
        this.config = config;
        host = config.host();
    }

    /**
     * Sets this machine's address, for the answers.
     *
     * @param address that of the configuration's site unless set.
     * @return this.
     */
    public Replacement host(final String address) {
        host = address;
        return this;
    }

    /**
     * Has the log name a person for the hand-over.
     *
     * @param credentials of a SYSTEM key of the operator.
     * @return this.
     */
    public Replacement person(final Credentials credentials) {
        person = credentials;
        return this;
    }

    /**
     * Sets how long a new site may take to start, and again to catch up.
     *
     * @param patience ten minutes unless set.
     * @return this.
     */
    public Replacement waitFor(final Duration patience) {
        wait = patience;
        return this;
    }

    /**
     * Sets who is told each step, what to type on a new site, and the way back.
     *
     * @param lines takes them, one by one.
     * @return this.
     */
    public Replacement progress(final Consumer<String> lines) {
        progress = lines;
        return this;
    }

    /**
     * Carries a change out.
     *
     * @param change of the sites.
     * @return the sites that vote in the end.
     * @throws EverbookException if a step can't be taken, saying why; the exchange runs on as the last step left it.
     */
    public List<SiteMember> run(final SiteChange change) {
        try (Onlooker onlooker = new Onlooker(config, host)) {
            sites = onlooker;
            final Plan plan = plan(change);
            final List<SiteMember> unlisted =
                plan.coming().stream().filter(site -> !sites.list().sites().contains(site)).toList();
            if (unlisted.stream().anyMatch(site -> Plan.has(sites.members(), site))) {
                handOver(plan, Plan.without(sites.members(), unlisted), change);
            }
            welcome(plan, unlisted);
            awaitLevel(plan);
            handOver(plan, plan.members(), change);
            dismiss(plan);
            progress.accept("for clients and gateways: " + SiteMember.renderAll(sites.list().sites()));
            return plan.members();
        }
    }

    private Plan plan(final SiteChange change) {
        sites.sees(() -> sites.trouble(sites.list().sites()).isEmpty(), ANSWERS);
        requireWell(List.of());
        Plan.require(sites.leader().orElseThrow().logicVersion() >= SiteList.LOGIC_VERSION,
            "that needs logic version " + SiteList.LOGIC_VERSION + "; run 'everbook upgrade commit'");
        final Plan plan = change.plan(sites.list(), sites.members());
        Plan.require(plan.members().stream().allMatch(site -> site.id() < Epoch.SITES),
            "only sites with ids up to " + (Epoch.SITES - 1) + " can vote in a new generation");
        requireWell(plan.staying());
        plan.staying().forEach(this::requireAlike);
        progress.accept(Plan.names(sites.members()) + " vote, and " + Plan.names(plan.members()) + " are to");
        return plan;
    }

    /** Nobody hears of a site before it runs: members that start wait for word from every one that is listed. */
    private void welcome(final Plan plan, final List<SiteMember> unlisted) {
        if (unlisted.isEmpty()) {
            return;
        }
        sites.alsoAsk(unlisted);
        unlisted.forEach(site -> progress.accept(howToStart(site, unlisted)));
        for (final SiteMember site : unlisted) {
            Plan.require(sites.sees(() -> sites.of(site).isPresent(), wait), site.name() + " doesn't answer at "
                + site.inquiry() + " as site " + site.id()
                    + " with the sites' secret. Start it, and run the same again");
            Plan.require(sites.of(site).orElseThrow().name().equals(site.name()),
                "the site at " + site.inquiry() + " isn't called " + site.name());
            requireAlike(site);
        }
        requireWell(plan.staying());
        publish(Plan.with(sites.list().sites(), unlisted), Plan.with(plan.staying(), unlisted));
        progress.accept(Plan.names(unlisted) + " listed, without a vote. The way back: --site " + Plan.names(unlisted));
    }

    private String howToStart(final SiteMember site, final List<SiteMember> unlisted) {
        final List<SiteMember> standbys = Plan.without(Plan.with(sites.list().sites(), unlisted), sites.members());
        final String entry = SiteMember.renderAll(List.of(site));
        return Plan.has(sites.list().sites(), site)
            ? "end " + site.name() + ", write it as " + entry
                + " in its own file, and start it there with its directory"
            : "on the machine of " + site.name() + ", with a copy of a site's file: everbook init --site " + site.name()
                + " --like FILE --members \"" + SiteMember.renderAll(sites.members()) + "\" --standbys \""
                + SiteMember.renderAll(standbys) + "\", and start it";
    }

    private void awaitLevel(final Plan plan) {
        final long startNs = System.nanoTime();
        while (!sites.sees(() -> sites.trouble(plan.coming()).isEmpty(), PROGRESS)) {
            requireWell(plan.staying());
            Plan.require(System.nanoTime() - startNs < wait.toNanos(),
                sites.trouble(plan.coming()) + ". Run the same again to go on");
            plan.coming().forEach(site -> progress.accept(site.name() + " holds "
                + sites.of(site).map(PeerStatus::sequence).orElse(0L) + " of "
                + sites.leader().map(PeerStatus::sequence).orElse(0L) + " records"));
        }
    }

    private void handOver(final Plan plan, final List<SiteMember> members, final SiteChange change) {
        requireWell(members);
        final List<SiteMember> before = sites.members();
        if (Plan.bits(before) == Plan.bits(members)) {
            return;
        }
        Plan.require(!members.isEmpty(), "an only member can't move: have another one come in its place");
        publish(sites.list().sites(), members);
        final SiteMember asked =
            members.stream().filter(site -> Plan.has(before, site)).findFirst().orElse(members.get(0));
        try (SiteOrders orders = new SiteOrders(config, host, person)) {
            final Order order = new Order(StandbyAction.MOVE, Plan.bits(members), false, false, change.mandate());
            final CompletableFuture<Order.Answer> answer =
                CompletableFuture.supplyAsync(() -> orders.ask(asked, order));
            sites.sees(answer::isDone, Duration.ofDays(1));
            Plan.require(answer.join().isDone(), PlainText.of(answer.join().text()));
            final PromotionReport report = PromotionReport.parse(answer.join().text());
            progress.accept(Plan.names(members) + " vote from sequence " + (report.lastSequence() + 1) + " on"
                + (plan.keeps() ? wayBack(before, members) : ""));
        }
        sites.sees(() -> Plan.bits(sites.members()) == Plan.bits(members), PATIENCE);
    }

    private static String wayBack(final List<SiteMember> before, final List<SiteMember> members) {
        final String came = Plan.names(Plan.without(members, before));
        final String left = Plan.names(Plan.without(before, members));
        return ". The way back:" + (came.isEmpty() ? "" : " --site " + came)
            + (left.isEmpty() ? "" : " --with " + left);
    }

    /** Only once the new members are well: until then those that leave are the way back. */
    private void dismiss(final Plan plan) {
        requireWell(plan.members());
        Plan.require(Plan.bits(sites.members()) == Plan.bits(plan.members()),
            Plan.names(sites.members()) + " vote by now: somebody else changes the sites");
        if (!plan.keeps() && !plan.leaving().isEmpty()) {
            publish(Plan.without(sites.list().sites(), plan.leaving()), plan.members());
            progress.accept(Plan.names(plan.leaving()) + " taken off the list: end there what still runs");
        }
    }

    /** Tells all sites, those that leave too. Who is silent learns it from the others, but for those that must hear. */
    private void publish(final List<SiteMember> wanted, final List<SiteMember> mustHear) {
        final SiteList before = sites.list();
        final boolean isKnown = before.number() > 0 && before.sites().equals(wanted) && have(mustHear, before);
        if (!isKnown) {
            final SiteList next = before.next(wanted);
            try (SiteOrders orders = new SiteOrders(config, host, person)) {
                Plan.require(orders.tell(Plan.with(before.sites(), wanted), next, () -> sites.look(() ->
                    have(mustHear, next))), "not all of " + Plan.names(mustHear) + " took the new list of sites: one"
                    + " is gone, or somebody else changes it. Run the same again");
            }
        }
    }

    private boolean have(final List<SiteMember> some, final SiteList list) {
        return some.stream().allMatch(site -> sites.of(site).map(SiteList::toldBy).filter(list::equals).isPresent());
    }

    private void requireWell(final List<SiteMember> some) {
        Plan.require(sites.sees(() -> sites.trouble(some).isEmpty(), PATIENCE), sites.trouble(some));
    }

    /** A new site's own file names other members than the first, and that is as it should be. */
    private void requireAlike(final SiteMember site) {
        sites.of(site).stream().flatMap(status -> SiteRules.differences(config, status).stream())
            .filter(each -> !each.key().startsWith("cluster.member.")).findFirst().ifPresent(each -> {
                throw new EverbookException(each.what() + ": all sites need the same settings for that");
            });
    }
}
