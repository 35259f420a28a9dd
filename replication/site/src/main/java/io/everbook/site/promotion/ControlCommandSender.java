package io.everbook.site.promotion;

import io.aeron.Aeron;
import io.everbook.api.Epoch;
import io.everbook.protocol.DecreeKind;
import io.everbook.site.SiteMember;
import io.everbook.site.generation.Decree;
import io.everbook.site.generation.GenerationState;
import io.everbook.site.generation.Mandate;
import io.everbook.site.inquiry.SystemSession;
import io.everbook.site.replication.Beacon;
import io.everbook.site.replication.Peers;
import io.everbook.site.service.SiteResources;
import io.everbook.site.state.RoleProbe;
import org.agrona.CloseHelper;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Sends what the site wants the log to say until it is there, over a connection that lasts as long. A leader gives the
 * right to be promoted to the first standby that answers, where nobody has it who is still listed. One thread.
 */
public final class ControlCommandSender implements AutoCloseable {
    private static final long AGAIN_NS = TimeUnit.SECONDS.toNanos(1);

    private final SiteResources ground;
    private final GenerationState standing;
    private final Peers peers;
    private final Aeron aeron;
    private final RoleProbe probe;
    private SystemSession session;
    private Decree sent;
    private long sentNs;

    /** Creates a sender that connects when a command is queued. */
    public ControlCommandSender(final SiteResources ground, final Peers peers, final Aeron aeron) {
        this.ground = ground;
        this.peers = peers;
        this.aeron = aeron;
        standing = ground.state.standing();
        probe = new RoleProbe(aeron.countersReader());
    }

    /** Sends the oldest queued command, if there is one. */
    public void poll(final long nowNs) {
        final Decree decree = standing.decrees().peek();
        if (decree != null) {
            send(decree, nowNs);
        } else {
            close();
            if (standing.heir().isInForce() && !standing.isEnding() && leads() && !isHeirListed()) {
                nameHeir(nowNs);
            }
        }
    }

    /** The leader that this site has, or that any site which it hears has; {@link Beacon#NONE}: nobody has one. */
    public int leader(final long nowNs) {
        return isLed() ? ground.state.leader() : peers.answering(nowNs).filter(each -> each.isOf(standing.generation()))
            .mapToInt(Beacon::leader).max().orElse(Beacon.NONE);
    }

    /** Whether this site votes, and leads or follows. */
    public boolean isLed() {
        return standing.duty() == GenerationState.Duty.VOTES && probe.isSettled() && ground.state.leader() >= 0;
    }

    @Override
    public void close() {
        CloseHelper.quietClose(session);
        session = null;
    }

    private boolean leads() {
        return isLed() && probe.role() == RoleProbe.LEADER;
    }

    private boolean isHeirListed() {
        return ground.config.sites().stream().anyMatch(site -> site.id() == standing.heir().site());
    }

    private void nameHeir(final long nowNs) {
        final List<Integer> heard = peers.answering(nowNs).filter(each -> each.role() != Beacon.SUPERSEDED)
            .map(Beacon::site).toList();
        ground.roster().standbys().stream().map(SiteMember::id).filter(id -> heard.contains(id) && id < Epoch.SITES)
            .findFirst().ifPresent(heir -> standing.decrees().add(Decree.of(
                standing.heir().site() < 0 ? DecreeKind.NAME_HEIR : DecreeKind.FORCE_HEIR, heir, 0,
                standing.heir().namedAt(), new Mandate("", "the first standby that answers"))));
    }

    private void send(final Decree decree, final long nowNs) {
        if (session == null) {
            session = new SystemSession(ground.config, ground.roster(), aeron);
        }
        if (session.poll(nowNs, leader(nowNs) != Beacon.NONE) && (decree != sent || nowNs - sentNs > AGAIN_NS)
            && session.say(decree.command(
                ground.config.engine().partition(), standing.generation().number(), ground.config.member()))) {
            sent = decree;
            sentNs = nowNs;
        }
    }
}
