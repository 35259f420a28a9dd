package io.everbook.site.lifecycle;

import io.everbook.api.EverbookException;
import io.everbook.api.EverbookException.Category;
import io.everbook.protocol.DecreeKind;
import io.everbook.protocol.MoveLeaderDecoder;
import io.everbook.site.PeerStatus;
import io.everbook.site.generation.AdminRequest;
import io.everbook.site.generation.Decree;
import io.everbook.site.generation.GenerationState;
import io.everbook.site.generation.Obstacle;
import io.everbook.site.generation.Proven;
import io.everbook.site.promotion.Beacons;
import io.everbook.site.promotion.ColdStart;
import io.everbook.site.promotion.ControlCommandSender;
import io.everbook.site.promotion.PromotionRight;
import io.everbook.site.replication.Beacon;
import io.everbook.site.service.SiteResources;
import io.everbook.site.state.Roster;

import java.util.concurrent.TimeUnit;

/**
 * Carries out what operators order of this site, one order at a time. The thread of {@link SiteRoleAgent}.
 */
final class AdminRequestAgent {
    /** A site that has just started hasn't heard who is there. */
    private static final long LISTEN_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long SECOND_PERSON_NS = TimeUnit.HOURS.toNanos(1);
    private static final long LOG_S = 10;

    private final long startNs = System.nanoTime();
    private final SiteResources ground;
    private final GenerationState standing;
    private final Beacons beacons;
    private final ControlCommandSender decrees;
    private final SiteRoleAgent duties;
    private final PromotionRight entitlement;
    private AdminRequest.Taken taken;
    private AdminRequest.Taken proposed;
    private AdminRequestSteps steps;

    AdminRequestAgent(
        final SiteResources ground, final Beacons beacons, final ControlCommandSender decrees,
        final SiteRoleAgent duties) {
        this.ground = ground;
        this.beacons = beacons;
        this.decrees = decrees;
        this.duties = duties;
        standing = ground.state.standing();
        entitlement = new PromotionRight(ground);
        ground.state.figures().add(PeerStatus.OBSTACLE, () -> entitlement.obstacle().ordinal());
        ground.state.figures().add(PeerStatus.HEIR, () -> standing.heir().site());
        ground.state.figures().add(PeerStatus.PROVEN, () -> Proven.readMs(ground.config.directory()));
    }

    void poll(final long nowNs) {
        try {
            if (taken == null && nowNs - startNs > LISTEN_NS) {
                taken = standing.orders().poll();
                steps = taken == null ? null : stepsOf(taken.order());
            }
            if (taken != null && steps.poll()) {
                answer(true, steps.report());
            }
        } catch (final EverbookException refusal) {
            if (refusal.category() == Category.FATAL) {
                throw refusal;
            }
            standing.decrees().removeIf(decree -> !decree.comesFirst());
            duties.abstain(false);
            answer(false, refusal.getMessage());
        }
    }

    private void answer(final boolean isDone, final String text) {
        taken.answer().complete(new AdminRequest.Answer(isDone, text));
        taken = null;
        beacons.muster().call(0);
    }

    private AdminRequestSteps stepsOf(final AdminRequest order) {
        return switch (order.action()) {
            case PROMOTE -> takeover(order).promotion(duties);
            case MOVE -> takeover(throughTheLog(order)).move();
            case PASS_RIGHT -> passRight(throughTheLog(order), Integer.numberOfTrailingZeros(order.sites()));
            default -> override(order);
        };
    }

    private Takeover takeover(final AdminRequest order) {
        return new Takeover(ground, beacons, decrees, entitlement, order, taken.sinceNs());
    }

    private AdminRequest throughTheLog(final AdminRequest order) {
        AdminRequestSteps.require(decrees.leader(System.nanoTime()) != Beacon.NONE,
            ground.config.name() + " hears of no leader, and that goes through the log");
        AdminRequestSteps.require(standing.heir().isInForce(),
            "that needs logic version 4; run 'everbook upgrade commit'");
        if (ground.state.keyring().view().approvals().contains(MoveLeaderDecoder.TEMPLATE_ID)) {
            requireSecondPerson(order);
        }
        return order;
    }

    /** What takes two for a leader takes two for the whole exchange. */
    private void requireSecondPerson(final AdminRequest order) {
        AdminRequestSteps.require(!order.mandate().person().isEmpty(), "that takes the keys of two persons");
        final AdminRequest.Taken first = proposed;
        proposed = taken;
        AdminRequestSteps.require(first != null && taken.sinceNs() - first.sinceNs() < SECOND_PERSON_NS
            && first.order().action() == order.action() && first.order().sites() == order.sites()
            && !first.order().mandate().person().equalsIgnoreCase(order.mandate().person()),
            "a second person has to run the same within an hour");
        proposed = null;
    }

    private AdminRequestSteps passRight(final AdminRequest order, final int to) {
        final Roster roster = ground.roster();
        final GenerationState.Heir heir = standing.heir();
        AdminRequestSteps.require(
            !roster.votes(to) && (to == roster.self() || beacons.peers().answering(System.nanoTime())
            .anyMatch(each -> each.site() == to && each.isOf(standing.generation()))),
            roster.name(to) + " is no standby that answers");
        AdminRequestSteps.require(order.isForced() || heir.site() < 0 || heir.site() == roster.self(), "only "
            + roster.name(heir.site()) + " can pass the right on. If it is gone for good, --force: " + Obstacle.RISK);
        entitlement.renounce();
        standing.decrees().add(Decree.of(
            order.isForced() ? DecreeKind.FORCE_HEIR : DecreeKind.NAME_HEIR, to, 0, heir.namedAt(), order.mandate()));
        return new AdminRequestSteps().tell("heir", roster.name(to)).until(
            () -> standing.heir().site() == to && standing.heir().namedAt() != heir.namedAt(), LOG_S,
            () -> "the log hasn't named " + roster.name(to) + ", and this site has given the right up: run it again");
    }

    /** A member that has found a leader meanwhile needs none. */
    private AdminRequestSteps override(final AdminRequest order) {
        final ColdStart cold = duties.membership() == null ? null : duties.membership().coldStart();
        return new AdminRequestSteps().tell("without",
            cold == null ? "" : Roster.names(cold.override(order.mandate())));
    }
}
