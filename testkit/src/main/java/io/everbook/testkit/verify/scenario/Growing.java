package io.everbook.testkit.verify.scenario;

import com.google.gson.JsonObject;
import io.everbook.api.RaiseLimits;
import io.everbook.engine.EngineConfig;
import io.everbook.site.Participants;
import io.everbook.site.SiteConfig;
import io.everbook.testkit.process.Rig;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.check.Invariant;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The limits, configuration and membership of the exchange change while it trades.
 *
 *
 * <p><b>Background.</b> Venues commonly close for hours of maintenance to change such settings.
 *
 *
 * <p><b>Steps.</b> The limits are doubled. Three rolling restarts change the timer profile from LAN to WAN and back,
 * rotate the cluster secret, and change the durability, the log's term length and the participants. One site is
 * replaced by a site on another host, and one moves to other ports with its data. The cluster grows to five members and
 * shrinks to three. Clients are configured with only the original three addresses.
 *
 *
 * <p><b>Checks.</b> No command is lost or executed twice. No outage exceeds 0.4 s, or 1 s during a membership change.
 */
final class Growing implements RunScript {
    private static final long ROLLING_MS = 400;
    private static final long MEMBERS_MS = 1_000;
    private static final int OTHER_PORT = 19_000;
    private static final String SECRET = "cluster.secret";
    private static final String ALSO = "cluster.secretAlso";

    private RunContext context;
    private Operator operator;
    private List<SiteProcess> first;

    @Override
    public void play(final RunContext on) {
        context = on;
        operator = new Operator(context);
        first = context.targets().sites().stream().filter(site -> !Rig.isSpare(site.name())).toList();
        context.targets().links().bypassSoundLinks();
        context.passOn();
        operator.quietly("limits double", ROLLING_MS, this::doubleTheLimits);
        roll();
        changeSites(context.targets().sites().stream().filter(site -> Rig.isSpare(site.name())).toList());
        context.check(Invariant.I1, context.clients().losses().isEmpty(), () -> "lost: " + context.clients().losses());
    }

    private void doubleTheLimits() {
        final EngineConfig began = config(first.get(0)).engine();
        context.clients().administer(new RaiseLimits().maxOrders(2 * began.maxOrders())
            .maxParticipants(2 * began.maxParticipants()).maxSessions(2 * began.maxSessions())
            .maxConnections(2 * began.maxConnections()).maxInstruments(2 * began.maxInstruments())
            .maxAccounts(2 * began.maxAccounts()));
    }

    private void roll() {
        roll("to WAN, a second secret, disks", file -> file.putAll(Map.of("timers.profile", "WAN", ALSO, "the-next",
            "durability", "DISK_QUORUM", "log.termLength", "4194304", "divergence.interval", "500",
            "auth.99", Participants.digest("one more"))));
        roll("to LAN, the secrets swapped", file -> file.putAll(Map.of("timers.profile", "LAN", SECRET, "the-next",
            ALSO, file.get(SECRET), "durability", "MEMORY_QUORUM")));
        roll("the old secret out", file -> file.remove(ALSO));
    }

    /** The spare machines get each new file too, as copies. */
    private void roll(final String what, final Consumer<Properties> change) {
        context.targets().sites().forEach(site -> operator.edit(site, change));
        operator.quietly(what, ROLLING_MS, () -> first.forEach(site -> {
            operator.check(site);
            operator.restart(site, first);
        }));
    }

    private void changeSites(final List<SiteProcess> spare) {
        operator.quietly("a site replaced", MEMBERS_MS, () -> replace(first.subList(0, 1), spare.subList(0, 1)));
        operator.quietly("a site moved", MEMBERS_MS, () -> move(first.get(1)));
        operator.quietly("three to five", MEMBERS_MS, () -> replace(List.of(), spare.subList(1, 3)));
        operator.quietly("five to three", MEMBERS_MS, () -> replace(List.of(spare.get(0), spare.get(1)), List.of()));
        final JsonObject status = operator.await(operator.type(spare.get(2), "status"));
        final int orders = 2 * config(first.get(0)).engine().maxOrders();
        context.require(status.get("ready").getAsBoolean() && status.getAsJsonArray("sites").asList().stream()
            .map(site -> site.getAsJsonObject().getAsJsonObject("figures").get("limitOrders").getAsInt()).toList()
            .equals(List.of(orders, orders, orders)), "expected three ready sites with doubled limits, but the status"
                + " is " + status);
    }

    private void replace(final List<SiteProcess> leaving, final List<SiteProcess> coming) {
        coming.forEach(context.targets()::start);
        operator.done(operator.type(first.get(2), Stream.concat(Stream.concat(Stream.of("replace"),
            leaving.stream().map(site -> "--site=" + site.name())),
            coming.stream().map(site -> "--with=" + site.name() + "@" + config(site).self().ingress()))
            .collect(Collectors.joining(" "))));
        for (final SiteProcess site : leaving) {
            context.require(
                context.watch(() -> Continents.isSuperseded(site), RunContext.BOUND_MS), site.name() + " did not become"
                    + " superseded");
            operator.stop(site);
            context.excuse(site.name());
        }
    }

    private void move(final SiteProcess site) {
        final String before = config(site).self().render();
        final String endpoint = context.targets().address(site.name()) + ":" + OTHER_PORT;
        final CompletableFuture<JsonObject> command =
            operator.type(first.get(2), "replace --site=" + site.name() + " --with=" + site.name() + "@" + endpoint);
        context.watch(() -> site.state().role().equals("STANDBY") || command.isDone(), Operator.PATIENCE_MS);
        operator.stop(site);
        operator.edit(site, file -> file.put("cluster.members",
            file.getProperty("cluster.members").replace(before, site.name() + "=" + site.member() + "@" + endpoint)));
        context.targets().start(site);
        operator.done(command);
    }

    private SiteConfig config(final SiteProcess site) {
        return SiteConfig.load(context.targets().workspace().configuration(site.name()));
    }
}
