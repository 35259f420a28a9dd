package io.everbook.testkit.verify.simulation;

import io.everbook.client.history.Lineage;
import io.everbook.site.generation.SafeMarkCommand;
import io.everbook.site.protocol.Beacon;
import io.everbook.site.protocol.History;
import io.everbook.site.protocol.JournalEnd;
import io.everbook.site.protocol.LogPosition;
import io.everbook.site.protocol.Peers;
import io.everbook.site.protocol.Trust;
import io.everbook.testkit.patch.Internals;
import io.everbook.testkit.patch.MethodPatch;

import java.util.List;
import java.util.stream.Stream;

/**
 * The injected bugs that do more than switch off a {@link Rule}. Each hook replaces the result of the protocol's method
 * of the same name, in the runs of its bug.
 */
public final class FaultyResults {
    private FaultyResults() {
    }

    static Stream<MethodPatch> patches() {
        return Stream.of(patch("HistoryComparison", "relationTo"), patch("DiskTrust", "hasHistory"),
            patch("MemberPositions", "rememberedBy"), patch("SafeMarker", "syncedMark"),
            patch("SafeMarker", "onStandby"));
    }

    /**
     * Compares only the numbers of the generations.
     *
     * @param result what the product has computed.
     * @param owner the patched object.
     * @return the result to use.
     */
    public static Lineage.Relation relationTo(final Lineage.Relation result, final Object owner, final Beacon peer) {
        if (!isInjected(InjectedBug.HIGHER_NUMBER_WINS)) {
            return result;
        }
        return peer.history().number() > ((History) Internals.call(view(owner), "history")).number()
            ? Lineage.Relation.OLDER : Lineage.Relation.SAME;
    }

    /**
     * Ignores the records of a standby.
     *
     * @param result what the product has computed.
     * @param owner the patched object.
     * @return the result to use.
     */
    public static boolean hasHistory(final boolean result, final Object owner, final Peers.Received heard) {
        final Beacon peer = heard.beacon();
        return result && (!isIgnored(owner, peer) || peer.history().number() > 0
            || peer.recovery().trust() == Trust.LOST);
    }

    /**
     * Ignores the memory of a standby.
     *
     * @param result what the product has computed.
     * @param owner the patched object.
     * @return the result to use.
     */
    public static LogPosition rememberedBy(final LogPosition result, final Object owner, final Beacon peer) {
        return isIgnored(owner, peer) ? LogPosition.START : result;
    }

    /**
     * Marks the leader's last record.
     *
     * @param result what the product has computed.
     * @param owner  the patched object.
     * @return the result to use.
     */
    public static SafeMarkCommand syncedMark(final SafeMarkCommand result, final Object owner) {
        if (!isInjected(InjectedBug.RELEASE_ON_ACKNOWLEDGEMENT)) {
            return result;
        }
        final JournalEnd end = (JournalEnd) Internals.field(view(owner), "end");
        return new SafeMarkCommand(result.generation(), end.sequence(), result.standby());
    }

    /**
     * Accepts the sync of any standby.
     *
     * @param result what the product has computed.
     * @param owner  the patched object.
     * @return the result to use.
     */
    public static long onStandby(final long result, final Object owner) {
        if (!isInjected(InjectedBug.MARK_WITHOUT_THE_RIGHT)) {
            return result;
        }
        final Object view = view(owner);
        return ((List<?>) Internals.call(view, "standbys")).stream()
            .mapToLong(standby -> (long) Internals.call(view, "syncedBy", standby)).max().orElse(result);
    }

    private static boolean isIgnored(final Object owner, final Beacon peer) {
        return isInjected(InjectedBug.STANDBY_RECORDS_IGNORED)
            && !(boolean) Internals.call(view(owner), "isMember", peer.site());
    }

    private static Object view(final Object owner) {
        return Internals.field(owner, "view");
    }

    private static boolean isInjected(final InjectedBug bug) {
        return World.PLAYING.get().bug == bug;
    }

    private static MethodPatch patch(final String type, final String method) {
        return new MethodPatch(RuleLoader.PROTOCOL + type, method, FaultyResults.class, method);
    }
}
