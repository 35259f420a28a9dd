package io.everbook.testkit.verify.scenario;

import com.google.gson.JsonObject;
import io.everbook.client.connection.Mtu;
import io.everbook.testkit.process.SiteLogs;
import io.everbook.testkit.process.SiteProcess;
import io.everbook.testkit.verify.fault.FaultKind;
import io.everbook.testkit.verify.run.ActiveFault;
import io.everbook.testkit.verify.run.RunContext;
import io.everbook.testkit.verify.run.RunScript;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The network silently drops packets above 1,420 bytes, while the sites change their MTU.
 *
 * <p><b>Background.</b> A tunnel over a smaller link passes single orders and heartbeats, but loses every full packet.
 * If retransmissions are as long as the original, the first burst stops the stream for ever.
 *
 * <p><b>Steps.</b> The clients send a burst with the default settings. Then the leader is restarted three times, once
 * with the lowest MTU and twice with the highest, and each restart is followed by a burst.
 *
 * <p><b>Checks.</b> Every command is resolved, and every restarted site catches up. A site whose MTU is too large logs
 * the value that fits, and {@code doctor} reports it too.
 */
final class NarrowPath implements RunScript {
    private static final int PATH = 1_420;
    private static final long BURST_MS = 500;
    private static final String FIX = "set site.logMtu=1376";

    @Override
    public void play(final RunContext context) {
        context.targets().snapshot();
        context.targets().links().sends().dropAbove(PATH);
        burst(context);
        restartLeader(context, Mtu.MIN);
        restartLeader(context, Mtu.MAX);
        final SiteProcess site = restartLeader(context, Mtu.MAX);

        final CompletableFuture<JsonObject> doctor = context.targets().type(site, "doctor");
        context.watch(doctor::isDone, 2 * RunContext.BOUND_MS);
        final String findings = String.valueOf(doctor.getNow(null));
        context.require(findings.contains(FIX) && !findings.contains("does not respond"),
            "doctor reported " + findings + "; expected '" + FIX + "' and a response from every site");
        context.require(SiteLogs.lines(site.name(), context.targets().workspace().logs()).toString().contains(FIX),
            site.name() + " did not log '" + FIX + "'");
    }

    /** The files of all sites change, because the fault chooses which site restarts. */
    private static SiteProcess restartLeader(final RunContext context, final int mtu) {
        context.targets().sites().forEach(site -> context.targets().edit(site, settings -> {
            settings.setProperty("site.logMtu", Integer.toString(mtu));
            settings.setProperty("site.clientMtu", Integer.toString(Math.min(mtu, Mtu.DEFAULT)));
        }));
        final ActiveFault kill = context.strike(FaultKind.KILL_LEADER);
        kill.last().recover();
        burst(context);
        return context.targets().sites().stream().filter(site -> site.name().equals(kill.target())).findAny()
            .orElseThrow();
    }

    private static void burst(final RunContext context) {
        context.clients().floodByAll(TimeUnit.MILLISECONDS.toNanos(BURST_MS));
        context.steady(BURST_MS);
        context.resolve(RunContext.BOUND_MS);
    }
}
