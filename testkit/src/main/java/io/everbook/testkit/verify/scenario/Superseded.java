package io.everbook.testkit.verify.scenario;

import com.google.gson.JsonObject;
import io.everbook.api.EverbookException;
import io.everbook.client.ClientState;
import io.everbook.client.ExchangeClient;
import io.everbook.journal.JournalChains;
import io.everbook.journal.JournalReader;
import io.everbook.testkit.fault.network.ActiveLinkFault;
import io.everbook.testkit.fault.network.Link;
import io.everbook.testkit.fault.network.LinkFault;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.check.Invariant;
import io.everbook.testkit.verify.fault.FaultTargets;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * Competing promotions and returning members do not cause a split brain.
 *
 *
 * <p><b>Background.</b> On 24 January 2023 the NYSE's recovery site was left running alongside the main site, and 4,341
 * trades were busted.
 *
 *
 * <p><b>Steps.</b> The members are cut off from the standbys, continue to trade, and are killed. The standbys are cut
 * off from each other, and an operator runs {@code promote} on each. The members restart together, first without and
 * then with a route to the standbys, and then one at a time. Meanwhile a client that knows only the old members tries
 * to log on. The members rejoin with {@code --seed-from}. Finally, the promoted site is lost while its designated
 * standby is behind the other standbys.
 *
 *
 * <p><b>Checks.</b> Only the standby with the promotion right is promoted. No old member leads or accepts the client
 * (I6); each reports that it is superseded and keeps its records as evidence. Clients are notified of lost commands,
 * and the second promotion keeps every record that any standby held (I1).
 */
final class Superseded implements RunScript {
    private static final long UNHEARD_MS = 400;
    private static final long WATCH_MS = 12_000;

    private RunContext context;
    private FaultTargets targets;
    private Continents world;

    @Override
    public void play(final RunContext on) {
        context = on;
        targets = context.targets();
        world = new Continents(context);
        final SiteProcess first = world.standbys.get(0);
        final SiteProcess second = world.standbys.get(1);
        context.passOn();
        final ActiveLinkFault ocean = world.cut(world.members, world.standbys);
        context.steady(UNHEARD_MS);
        world.members.forEach(targets::kill);

        final JsonObject report = promoteBoth(first, second);
        returnOfTheOld(ocean);
        world.bringBack(first);
        world.members.forEach(site -> requireEvidence(site, first, report));
        promoteThePoorer(first, second);
    }

    private JsonObject promoteBoth(final SiteProcess heir, final SiteProcess rival) {
        context.steady(1_000);
        final ActiveLinkFault split = world.cut(List.of(heir), List.of(rival));
        final CompletableFuture<JsonObject> other = world.operator.type(rival, "promote --reason=split");
        final JsonObject report =
            world.operator.done(world.operator.type(heir, "promote --reason=split --keep-trading"));
        context.check(Invariant.I6,
            String.valueOf(world.operator.await(other).get("refused")).contains("holds the promotion right"),
            () -> "the standby without the promotion right did not refuse for that reason: " + other.join());
        world.answeredMs(report);
        context.measured("acknowledged, lost and told", world.lostAsReported(report));
        split.close();
        return report;
    }

    private void returnOfTheOld(final ActiveLinkFault ocean) {
        try (ExchangeClient client = context.clients().oldClient()) {
            world.members.forEach(targets::start);
            context.watch(noneLeads(client, () -> false), WATCH_MS);
            context.require(world.operator.await(world.operator.type(world.members.get(0), "status --timeout=1000"))
                .toString()
                .contains("OUTAGE"), "the members do not report that they are waiting for the standbys");
            ocean.close();
            world.await(noneLeads(client, () -> world.members.stream().allMatch(Continents::isSuperseded)),
                "the old members do not report that they are superseded");
            final ActiveLinkFault again = world.cut(world.members, world.standbys);
            world.members.forEach(targets::kill);
            for (final SiteProcess member : world.members) {
                targets.start(member);
                world.await(noneLeads(client, () -> Continents.isSuperseded(member)),
                    member.name() + " no longer reports that it is superseded");
            }
            again.close();
        }
    }

    /** Wraps a condition so that each evaluation also checks for a split brain. */
    private BooleanSupplier noneLeads(final ExchangeClient client, final BooleanSupplier until) {
        return () -> {
            client.poll();
            final boolean isOne = client.state() != ClientState.LOGGED_ON
                && world.members.stream().noneMatch(site -> site.isAlive() && site.state().isLeader());
            context.check(Invariant.I6, isOne, () -> "an old member leads although the standby was promoted");
            if (!isOne) {
                throw new EverbookException("split brain: two generations are serving clients");
            }
            return until.getAsBoolean();
        };
    }

    private void requireEvidence(final SiteProcess site, final SiteProcess promoted, final JsonObject report) {
        final Path kept = targets.workspace().site(site.name()).resolve("evidence-" + report.get("generation"));
        try (JournalReader old = JournalReader.open(kept.resolve("journal"));
            JournalReader now = JournalReader.open(targets.workspace().journal(promoted.name()))) {
            context.require(JournalChains.firstDifference(old, now) == report.get("lastSequence").getAsLong() + 1,
                kept + " does not diverge from the current journal at the sequence in the promotion report");
        }
    }

    /** Delays the designated standby's traffic by two seconds until it has received the promotion request. */
    private void promoteThePoorer(final SiteProcess leader, final SiteProcess heir) {
        final ActiveLinkFault slow = targets.links().impose(LinkFault.delayed(Duration.ofSeconds(2), Duration.ZERO),
            world.members.stream().map(site -> new Link(heir.name(), site.name())).toList());
        context.steady(5_000);
        final ActiveLinkFault cable = world.cut(List.of(leader), List.of(heir));
        context.steady(UNHEARD_MS);
        targets.kill(leader);
        final CompletableFuture<JsonObject> command =
            world.operator.type(heir, "promote --reason=again --keep-trading");
        context.steady(UNHEARD_MS);
        final long most = world.members.stream().mapToLong(site -> site.state().sequence()).max().orElseThrow();
        context.measured("records that the second heir lacked", most - heir.state().sequence());
        context.watch(command::isDone, 3_000);
        slow.close();
        cable.close();
        final JsonObject report = world.operator.done(command);
        context.check(Invariant.I1, report.get("lastSequence").getAsLong() >= most,
            () -> "promoted at sequence " + report.get("lastSequence") + ", though another standby held " + most);
        world.answeredMs(report);
        world.lostAsReported(report);
        world.bringBack(heir);
    }
}
