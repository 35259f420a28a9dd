package io.everbook.site.protocol;

import io.everbook.client.history.Lineage;
import io.everbook.protocol.ConnectionClosedDecoder;
import io.everbook.protocol.ConnectionOpenedDecoder;
import io.everbook.protocol.DiskReportDecoder;
import io.everbook.protocol.GatewayRemarkDecoder;
import io.everbook.protocol.GenerationStartedDecoder;
import io.everbook.protocol.LeaderMoveDecoder;
import io.everbook.protocol.LogonDecoder;
import io.everbook.protocol.LostCommandDecoder;
import io.everbook.protocol.MarkSafeDecoder;
import io.everbook.protocol.QueryChannelDecoder;
import io.everbook.protocol.SiteDecreeDecoder;
import io.everbook.protocol.SiteReportDecoder;
import io.everbook.protocol.TermStartedDecoder;
import io.everbook.protocol.TestRequestDecoder;
import io.everbook.protocol.TimeAdvancedDecoder;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Chooses the branch of a backup that a restore uses, or none if the choice is not obvious. Generation numbers cannot
 * decide that, because a promotion may have been a mistake. The backup commands and the simulator share this class.
 *
 * @param <B> the type of the branches.
 */
public final class BranchChoice<B extends BranchChoice.Branch<B>> {
    /** The commands that sites and connected clients issue by themselves. */
    private static final Set<Integer> HOUSEKEEPING = Set.of(
        ConnectionOpenedDecoder.TEMPLATE_ID, ConnectionClosedDecoder.TEMPLATE_ID, TermStartedDecoder.TEMPLATE_ID,
        SiteReportDecoder.TEMPLATE_ID, LeaderMoveDecoder.TEMPLATE_ID, TimeAdvancedDecoder.TEMPLATE_ID,
        GenerationStartedDecoder.TEMPLATE_ID, SiteDecreeDecoder.TEMPLATE_ID, MarkSafeDecoder.TEMPLATE_ID,
        DiskReportDecoder.TEMPLATE_ID, LogonDecoder.TEMPLATE_ID, TestRequestDecoder.TEMPLATE_ID,
        LostCommandDecoder.TEMPLATE_ID, GatewayRemarkDecoder.TEMPLATE_ID, QueryChannelDecoder.TEMPLATE_ID);

    private final List<B> branches;
    private final Predicate<B> isDismissed;
    private final Predicate<B> isStoredLast;
    private final List<B> current;

    /**
     * A history of the exchange that no other one in the backup continues.
     *
     * @param <B> the implementing type.
     */
    public interface Branch<B> {
        /** The ancestry of the last record's generation. */
        Lineage lineage();

        /** The sequence of the last record. */
        long lastSequence();

        /** The time of a record, or of a nearby one if it is not stored. */
        long timeNs(long sequence);

        /** The last sequence at or before a time. */
        long sequenceAt(long timeNs);

        /** The last sequence at which both branches have the same checksum, or 0 if none is stored. */
        long sharedWith(B other);

        /** Whether a later record is missing, or is not {@linkplain BranchChoice#isHousekeeping housekeeping}. */
        boolean isUsedAfter(long sequence);
    }

    /**
     * Compares the branches.
     *
     * @param branches at least one branch.
     * @param isDismissed whether an operator has chosen another branch, and this one has not grown since.
     * @param isStoredLast whether a branch holds the record that a backup has announced last.
     */
    public BranchChoice(final List<B> branches, final Predicate<B> isDismissed, final Predicate<B> isStoredLast) {
        this.branches = List.copyOf(branches);
        this.isDismissed = isDismissed;
        this.isStoredLast = isStoredLast;
        final List<B> allowed = branches.stream().filter(isDismissed.negate()).toList();
        final List<B> left = allowed.stream()
            .filter(each -> allowed.stream().noneMatch(other -> other != each && replaces(other, each))).toList();
        current = left.isEmpty() ? this.branches : left;
    }

    /** Whether a command occurs in an exchange that runs although no customer or operator uses it. */
    public static boolean isHousekeeping(final int templateId) {
        return HOUSEKEEPING.contains(templateId);
    }

    /** The branches that are neither dismissed nor replaced. There is at least one. */
    public List<B> current() {
        return current;
    }

    /** The branch of a restore without a limit. */
    public Optional<B> byDefault() {
        return current.size() == 1 ? Optional.of(current.get(0)) : Optional.empty();
    }

    /** The branch of a restore to a sequence. */
    public Optional<B> atSequence(final long sequence) {
        final List<B> holders = branches.stream().filter(each -> each.lastSequence() >= sequence).toList();
        return holders.isEmpty() ? byDefault() : among(holders, sequence);
    }

    /** The branch of a restore to a time, which is the one that was in service then. */
    public Optional<B> atTime(final long timeNs) {
        final Comparator<B> order = Comparator.<B>comparingLong(each -> lastTimeUpTo(each, timeNs))
            .thenComparingLong(each -> each.sequenceAt(timeNs));
        final B latest = branches.stream().max(order).orElseThrow();
        return among(branches.stream().filter(each -> order.compare(each, latest) == 0).toList(),
            latest.sequenceAt(timeNs));
    }

    private long lastTimeUpTo(final B branch, final long timeNs) {
        final long found = branch.timeNs(branch.sequenceAt(timeNs));
        return found <= timeNs ? found : Long.MIN_VALUE;
    }

    /** A replaced branch is the obvious one only if the default branch has nothing to lose. */
    private Optional<B> among(final List<B> holders, final long sequence) {
        final B found = holders.stream().filter(current::contains).findFirst().orElse(holders.get(0));
        if (holders.stream().anyMatch(each -> each != found && each.sharedWith(found) < sequence)) {
            return Optional.empty();
        }
        return holders.containsAll(current) ? Optional.of(found) : byDefault()
            .filter(unused -> !isDismissed.test(found) && !unused.isUsedAfter(unused.sharedWith(found)))
            .map(unused -> found);
    }

    /** The order of the uploads is compared as well as the times, because the clock of either branch may be wrong. */
    private boolean replaces(final B newer, final B older) {
        final long longerNs = newer.timeNs(newer.lastSequence()) - older.timeNs(older.lastSequence());
        final boolean isSuccessor = switch (newer.lineage().relationTo(older.lineage())) {
            case NEWER -> longerNs >= 0;
            case SAME -> longerNs > 0;
            default -> false;
        };
        if (!isSuccessor || isStoredLast.test(older) && !isStoredLast.test(newer)) {
            return false;
        }
        final long shared = newer.sharedWith(older);
        final long beganNs = Math.max(newer.lineage().lastPromotionNs(), newer.timeNs(shared + 1));
        return !older.isUsedAfter(Math.max(shared, older.sequenceAt(beganNs)));
    }
}
