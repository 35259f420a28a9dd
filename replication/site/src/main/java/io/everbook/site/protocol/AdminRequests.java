package io.everbook.site.protocol;

import io.everbook.protocol.DecreeKind;
import io.everbook.protocol.StandbyAction;
import io.everbook.site.generation.AdminRequest;
import io.everbook.site.generation.Attribution;
import io.everbook.site.generation.ControlCommand;
import io.everbook.site.generation.PromotionBlocker;

import java.util.List;
import java.util.concurrent.TimeUnit;

import static io.everbook.site.protocol.Procedure.require;

/** Carries out the operators' requests to this site and its own recoveries, one at a time. */
final class AdminRequests {
    private static final long SECOND_PERSON_NS = TimeUnit.HOURS.toNanos(1);
    private static final long LOG_S = 10;
    private static final long RENOUNCE_S = 3;

    private final SiteProtocol site;
    private final SiteView view;
    private final Procedure idle;
    private Procedure running;
    private AdminRequest.Taken taken;
    private AdminRequest.Taken proposed;
    private List<Integer> votedOut = List.of();
    private long votedOutNs;

    AdminRequests(final SiteProtocol site) {
        this.site = site;
        view = site.view;
        idle = new Procedure(view);
        running = idle;
    }

    /** The procedure in progress, or an empty one. */
    Procedure running() {
        return running;
    }

    void recover() {
        if (running == idle && view.shared.requests().isEmpty()) {
            running = new Takeover(site, new AdminRequest(StandbyAction.PROMOTE, 0, false, true,
                new Attribution("", "the members may have lost acknowledged commands")), view.nowNs).recovery();
        }
    }

    /** An operator's request cancels a recovery, which may be unable to finish. */
    void poll() {
        try {
            if (taken == null && !view.shared.requests().isEmpty()) {
                taken = view.shared.requests().poll();
                running = procedureOf(taken.order());
            }
            if (running != idle && running.poll()) {
                finish(true, running.report());
            }
        } catch (final Procedure.Refusal refusal) {
            view.shared.decrees().removeIf(decree -> !decree.comesFirst());
            finish(false, refusal.getMessage());
        }
    }

    private void finish(final boolean isDone, final String text) {
        running = idle;
        if (taken != null) {
            taken.answer().complete(new AdminRequest.Response(isDone, text));
            taken = null;
        } else if (!isDone) {
            view.ports.observer().onEvent("recovery postponed: " + text);
        }
    }

    private Procedure procedureOf(final AdminRequest request) {
        return switch (request.action()) {
            case PROMOTE -> new Takeover(site, request, taken.sinceNs()).promotion();
            case MOVE -> move(request);
            case PASS_RIGHT -> passRight(request, Integer.numberOfTrailingZeros(request.sites()));
            case CHANGE_LIST -> changeList(request);
            case OVERRIDE -> new Procedure(view).report("without",
                view.isMember(view.self) && view.ownLeader == Beacon.NONE
                    ? view.names(site.fence.override(request.mandate())) : "");
            default -> throw new Procedure.Refusal("this site's build does not support the request");
        };
    }

    private Procedure move(final AdminRequest request) {
        requireLog();
        requireApproval(request);
        final List<Integer> before = view.members;
        return new Takeover(site, request, taken.sinceNs()).move().then(() -> {
            votedOut = before;
            votedOutNs = view.nowNs;
        });
    }

    private Procedure passRight(final AdminRequest request, final int to) {
        requireLog();
        requireApproval(request);
        final GenerationState.RightHolder holder = view.shared.rightHolder();
        require(!view.isMember(to) && (to == view.self || view.shows(to, peer -> true)),
            view.name(to) + " is not a standby or does not respond");
        require(request.isForced() || holder.site() < 0 || holder.site() == view.self,
            "only " + view.name(holder.site()) + " can pass on the promotion right. If that site is permanently lost,"
                + " use --force. Warning: " + PromotionBlocker.OF_ANOTHER.risk());
        site.right.renounce();
        view.decree(request.isForced() ? DecreeKind.FORCE_HEIR : DecreeKind.NAME_HEIR, to, 0, request.mandate(), false);
        return new Procedure(view).report("heir", view.name(to)).until(
            () -> view.shared.designatedStandby() == to && view.shared.rightHolder().namedAt() != holder.namedAt(),
            LOG_S, () -> "this site has given up the promotion right, but the log has not yet assigned it to "
                + view.name(to) + ": run the command again");
    }

    /** Members no longer wait for a removed standby, so the log records a removal as an override. */
    private Procedure changeList(final AdminRequest request) {
        requireLog();
        final SiteIds before = view.ports.lists().current();
        final int generation = view.history().number();
        final SiteIds next = view.ports.lists().offered().stream()
            .filter(list -> list.version().hash() == request.sites()).findAny()
            .orElseThrow(() -> new Procedure.Refusal("the list of sites did not arrive: run the command again"));
        final Runnable check = () -> require(view.history().number() == generation && !site.syncs.isMoving()
            && next.version().number() > view.ports.lists().current().version().number()
            && next.ids().containsAll(view.members), "another request has changed the list of sites: run the command"
                + " again");
        final List<Integer> removed = before.ids().stream().filter(id -> !next.ids().contains(id)).toList();
        final Procedure steps = new Procedure(view);
        check.run();
        if (!removed.isEmpty()) {
            final boolean isForced = approveRemoval(request, removed);
            final ControlCommand audit =
                view.decree(DecreeKind.OVERRIDE, 0, SiteIds.bits(removed), request.mandate(), false);
            steps.until(() -> !view.shared.decrees().contains(audit), LOG_S,
                () -> "the log has not recorded the removal of " + view.names(removed) + ": run the command again")
                .then(() -> steps.dismissed = SiteIds.bits(removed))
                .await(() -> isRightSettled(removed), isForced ? 0 : RENOUNCE_S, () -> require(isForced, stillHolds()));
        }
        return steps.then(check).then(() -> view.ports.lists().adopt(next));
    }

    /**
     * Requires approval, and returns whether force is approved too. The approval of a move covers the removal of the
     * members that it has replaced, but not force against the holder of the promotion right.
     */
    private boolean approveRemoval(final AdminRequest request, final List<Integer> removed) {
        final boolean followsMove = votedOut.containsAll(removed) && view.nowNs - votedOutNs <= SECOND_PERSON_NS;
        final boolean usesForce = request.isForced() && !isRightSettled(removed);
        if (taken.needsTwoPersons() && followsMove && !usesForce) {
            return false;
        }
        requireApproval(request);
        return request.isForced();
    }

    /** The mark stops waiting for a removed holder, which must therefore know that it cannot be promoted. */
    private boolean isRightSettled(final List<Integer> removed) {
        final GenerationState.RightHolder holder = view.shared.rightHolder();
        return !removed.contains(holder.site()) || !site.right.guardsSafeRecords()
            || holder.site() == view.self && site.right.hasRenounced()
            || view.shows(holder.site(), peer -> peer.right().hasRenounced() && peer.sequence() >= holder.namedAt()
                && !view.differsFrom(peer.position().last()));
    }

    private String stillHolds() {
        return view.name(view.shared.rightHolder().site()) + " holds the promotion right and has not given it up."
            + " If that site is permanently lost, use --force, and never promote it afterwards. Warning: "
            + PromotionBlocker.MONEY_RISK;
    }

    private void requireLog() {
        require(view.anyLeader != Beacon.NONE,
            view.name(view.self) + " knows of no leader, and this request must be committed to the log");
        require(view.shared.rightHolder().isInForce(),
            "this request requires logic version 4; run 'everbook upgrade commit'");
    }

    private void requireApproval(final AdminRequest request) {
        if (taken.needsTwoPersons()) {
            require(!request.mandate().person().isEmpty(), "this request requires dual control: the keys of two"
                + " persons");
            final AdminRequest.Taken first = proposed;
            proposed = taken;
            require(first != null && taken.sinceNs() - first.sinceNs() < SECOND_PERSON_NS
                && first.isKeyInForce().getAsBoolean() && first.order().asksTheSameAs(request)
                && !first.order().mandate().person().equalsIgnoreCase(request.mandate().person()),
                "dual control: a second person must run the same command within an hour");
            proposed = null;
        }
    }
}
