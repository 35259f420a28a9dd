package io.everbook.standby;

import io.everbook.protocol.StandbyAction;
import io.everbook.site.generation.AdminRequest;
import io.everbook.site.generation.Attribution;

import java.util.List;
import java.util.function.ToIntFunction;

/**
 * How a standby is to become the exchange. By default the quorum is gone, it starts alone, and instruments wait for a
 * plan that re-opens them.
 */
public final class Promotion {
    private final Attribution mandate;
    private List<String> members = List.of();
    private boolean isPlanned;
    private boolean isForced;
    private boolean keepsTrading;

    /**
     * Creates it.
     *
     * @param reason for the log, up to 256 bytes of UTF-8.
     */
    public Promotion(final String reason) {
        mandate = Standby.mandate(reason);
    }

    /**
     * Has the members hand over, with nothing lost and no halt.
     *
     * @param planned true: they run.
     * @return this.
     */
    public Promotion planned(final boolean planned) {
        isPlanned = planned;
        return this;
    }

    /**
     * Names the sites that vote from now on; all others follow.
     *
     * @param names with the one that is promoted; none: that one alone.
     * @return this.
     */
    public Promotion members(final List<String> names) {
        members = List.copyOf(names);
        return this;
    }

    /**
     * Does without the right to be promoted. If another site leads or is promoted unheard, two exchanges acknowledge
     * orders, and all that one of them did is lost.
     *
     * @param force true to take that risk.
     * @return this.
     */
    public Promotion force(final boolean force) {
        isForced = force;
        return this;
    }

    /**
     * Leaves instruments as they were. An order whose cancel was lost may then trade before its owner knows.
     *
     * @param keepTrading true for no halt.
     * @return this.
     */
    public Promotion keepTrading(final boolean keepTrading) {
        keepsTrading = keepTrading;
        return this;
    }

    /** Whether the standby that has the right is meant, where none is named. */
    boolean isForTheHeir() {
        return !isPlanned && !isForced;
    }

    AdminRequest order(final ToIntFunction<String> bits) {
        return new AdminRequest(isPlanned ? StandbyAction.MOVE : StandbyAction.PROMOTE,
            members.stream().distinct().mapToInt(bits).sum(), isForced, keepsTrading, mandate);
    }
}
