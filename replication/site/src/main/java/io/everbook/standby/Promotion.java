package io.everbook.standby;

import io.everbook.protocol.StandbyAction;
import io.everbook.site.generation.AdminRequest;
import io.everbook.site.generation.Attribution;

import java.util.List;
import java.util.function.ToIntFunction;

/**
 * The options for promoting a standby. By default the quorum must be lost, the standby becomes the only member, and
 * instruments are halted until a reopening plan runs. Not thread safe.
 */
public final class Promotion {
    private final Attribution attribution;
    private List<String> members = List.of();
    private boolean isPlanned;
    private boolean isForced;
    private boolean keepsTrading;

    /**
     * Creates the default options.
     *
     * @param reason the reason to record in the log, up to 256 bytes of UTF-8.
     */
    public Promotion(final String reason) {
        attribution = Standby.mandate(reason);
    }

    /**
     * Selects a planned migration, in which the running members hand over without data loss or a trading halt.
     *
     * @param planned true for a planned migration.
     * @return this.
     */
    public Promotion planned(final boolean planned) {
        isPlanned = planned;
        return this;
    }

    /**
     * Sets the voting members of the new generation. All other sites become standbys.
     *
     * @param names the members, including the promoted site; empty for that site only.
     * @return this.
     */
    public Promotion members(final List<String> names) {
        members = List.copyOf(names);
        return this;
    }

    /**
     * Promotes the site even without the promotion right. This risks a split brain: if an unreachable site is the
     * leader or is also promoted, two exchanges acknowledge orders, and everything that one of them decides is lost.
     *
     * @param force true to take that risk.
     * @return this.
     */
    public Promotion force(final boolean force) {
        isForced = force;
        return this;
    }

    /**
     * Keeps instruments in their trading states instead of halting them. An order whose cancellation was lost may then
     * trade before its owner learns of the loss.
     *
     * @param keepTrading true to continue trading.
     * @return this.
     */
    public Promotion keepTrading(final boolean keepTrading) {
        keepsTrading = keepTrading;
        return this;
    }

    /** Whether the default target is the standby that holds the promotion right. */
    boolean isForDesignatedStandby() {
        return !isPlanned && !isForced;
    }

    AdminRequest order(final ToIntFunction<String> bits) {
        return new AdminRequest(isPlanned ? StandbyAction.MOVE : StandbyAction.PROMOTE,
            members.stream().distinct().mapToInt(bits).sum(), isForced, keepsTrading, attribution);
    }
}
