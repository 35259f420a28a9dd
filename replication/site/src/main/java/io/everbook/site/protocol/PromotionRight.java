package io.everbook.site.protocol;

import io.everbook.api.Epoch;
import io.everbook.protocol.DecreeKind;
import io.everbook.protocol.SafetyLevel;
import io.everbook.site.generation.Attribution;
import io.everbook.site.generation.PromotionBlocker;

import java.util.List;

/**
 * Decides whether this site may be promoted. The log names the standby that holds the promotion right. A site that
 * transfers the promotion right first renounces it on disk, because it may never see the record that names the next
 * holder.
 */
final class PromotionRight {
    private static final String FILE = "renounced";

    private final SiteView view;
    private final DiskTrust trust;
    private String renounced;

    PromotionRight(final SiteView view, final DiskTrust trust) {
        this.view = view;
        this.trust = trust;
        renounced = view.ports.disk().read(FILE);
    }

    PromotionBlocker obstacle() {
        if (view.shared.state().isFinal()) {
            return PromotionBlocker.SUPERSEDED;
        }
        if (view.end.sequence() == 0) {
            return PromotionBlocker.EMPTY;
        }
        final int generation = view.history().number();
        if (view.self >= Epoch.SITES || Epoch.generationAfter(generation, view.self) > Epoch.GENERATION_MAX) {
            return PromotionBlocker.NO_NUMBER;
        }
        final PromotionBlocker ofRecords = view.ports.journal().obstacle();
        if (ofRecords != PromotionBlocker.NONE) {
            return ofRecords;
        }
        if (view.shared.state().copies()
            && view.current.stream().anyMatch(peer -> view.differsFrom(peer.position().last()))) {
            return PromotionBlocker.DIFFERS;
        }
        if (view.safe.isOutOfReach()) {
            return PromotionBlocker.LACKS_SAFE_RECORDS;
        }
        return view.end.generation() == generation && view.shared.handOver() == null ? right()
            : PromotionBlocker.NOBODY_NAMED;
    }

    /** Whether anything outside the exchange may have acted on the safe mark. */
    boolean guardsSafeRecords() {
        return view.shared.safeMark().hasChannels() || view.shared.safeMark().sequence() > 0
            || view.safe.mark().sequence() > 0;
    }

    boolean hasRenounced() {
        return !renounced.isEmpty() && renounced.equals(naming());
    }

    /** A holder that is about to be removed may not hear of its removal, so it gives up the right first. */
    void yieldIfDismissed(final int dismissedHere) {
        final int dismissed =
            view.current.stream().mapToInt(peer -> peer.right().dismissed()).reduce(dismissedHere, (a, b) -> a | b);
        if ((dismissed & SiteIds.bit(view.self)) != 0 && view.shared.rightHolder().site() == view.self
            && !hasRenounced()) {
            renounce();
        }
    }

    void renounce() {
        renounced = naming();
        view.ports.disk().write(FILE, renounced);
    }

    /**
     * A leader gives the promotion right to the first standby that responds, unless a listed site holds it. A holder
     * that a planned migration has made a member passes it on itself, which proves that it knows of the migration.
     */
    void designateStandby() {
        final GenerationState.RightHolder holder = view.shared.rightHolder();
        final boolean passesOn = holder.site() == view.self && view.ownLeader != Beacon.NONE
            && view.ports.log().isCaughtUp() && view.end.generation() == view.history().number();
        if ((passesOn || view.ownLeader == view.self && !view.ports.lists().current().ids().contains(holder.site()))
            && holder.isInForce() && !view.shared.isEnding() && view.shared.decrees().isEmpty()) {
            final DecreeKind kind = passesOn || holder.site() < 0 ? DecreeKind.NAME_HEIR : DecreeKind.FORCE_HEIR;
            view.standbys().stream().filter(id -> id < Epoch.SITES && view.shows(id, peer -> true)).findFirst()
                .ifPresent(
                    id -> view.decree(kind, id, 0, new Attribution("", "the first standby that answers"), false));
        }
    }

    /** The only standby has no rival, but only the record that names it proves that it has all safe ones (SAF-4). */
    private PromotionBlocker right() {
        final int holder = view.shared.designatedStandby();
        if (holder < 0) {
            return view.standbys().equals(List.of(view.self)) && !guardsSafeRecords() ? PromotionBlocker.NONE
                : PromotionBlocker.NOBODY_NAMED;
        }
        if (holder != view.self) {
            return PromotionBlocker.OF_ANOTHER;
        }
        return hasRenounced() ? PromotionBlocker.PASSED_ON
            : guardsSafeRecords() ? safeRecords() : PromotionBlocker.NONE;
    }

    /** The holder has every safe record if the mark has waited for it, and it has lost nothing that it had synced. */
    private PromotionBlocker safeRecords() {
        if (view.shared.safeMark().level() == SafetyLevel.DISK) {
            return PromotionBlocker.NOT_AWAITED;
        }
        return hasLostRecords() ? PromotionBlocker.LOST_RECORDS : PromotionBlocker.NONE;
    }

    private boolean hasLostRecords() {
        return trust.trust().compareTo(Trust.POWER_CUT) > 0;
    }

    private String naming() {
        return "generation=" + view.history().number() + " namedAt=" + view.shared.rightHolder().namedAt();
    }
}
