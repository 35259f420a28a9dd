package io.everbook.engine.custody;

import io.everbook.engine.table.IdIndex;
import io.everbook.engine.table.Words;
import io.everbook.protocol.ChannelState;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** Holds the channels, withdrawals, daily limits and the safe mark, and serialises the first three. */
public final class Custody {
    private final List<Channel> channels = new ArrayList<>();
    private final IdIndex index = new IdIndex();
    private final Withdrawals withdrawals = new Withdrawals();
    private final DailyLimits limits = new DailyLimits();
    private final SafeMark safeMark = new SafeMark();

    /** {@return the open withdrawals, and the recent withdrawals and transfers} */
    public Withdrawals withdrawals() {
        return withdrawals;
    }

    /** {@return the daily withdrawal limits and their use} */
    public DailyLimits limits() {
        return limits;
    }

    /** {@return the safe mark and the sessions that wait for it} */
    public SafeMark safeMark() {
        return safeMark;
    }

    /** {@return the channels in the order of their definition; callers must not change the list} */
    public List<Channel> channels() {
        return channels;
    }

    /** {@return a channel, or null if it is not defined} */
    public Channel channel(final int id) {
        final int slot = index.find(id);
        return slot == IdIndex.MISSING ? null : channels.get(slot);
    }

    /** {@return a channel, which is added if it is not defined} */
    public Channel define(final int id) {
        if (channel(id) == null) {
            index.put(id, channels.size());
            channels.add(new Channel(id));
        }
        return channel(id);
    }

    /** {@return the number of channels that have not resumed since a promotion} */
    public int closedChannels() {
        int closed = 0;
        for (int i = 0; i < channels.size(); i++) {
            closed += channels.get(i).state() == ChannelState.CLOSED ? 1 : 0;
        }
        return closed;
    }

    /** {@return whether there is any state to write} */
    public boolean isUsed() {
        return !channels.isEmpty() || withdrawals.isUsed() || limits.isUsed();
    }

    /** Writes everything except the safe mark, for the hash and the snapshot. */
    public void write(final LongConsumer out) {
        out.accept(channels.size());
        for (int i = 0; i < channels.size(); i++) {
            out.accept(channels.get(i).id());
            channels.get(i).write(out);
        }
        limits.write(out);
        withdrawals.write(channels, out);
    }

    /** Reads what {@link #write} wrote. */
    public void read(final LongSupplier in) {
        for (int left = Words.within("the number of channels", in, 0, Channel.MAX_ID); left > 0; left--) {
            define(Words.within("a channel's id", in, 1, Channel.MAX_ID)).read(in);
        }
        limits.read(in);
        withdrawals.read(in);
    }
}
