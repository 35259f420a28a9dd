package io.everbook.engine.reference;

import io.everbook.protocol.ChannelState;
import io.everbook.protocol.EntryResult;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A channel. It keeps every applied entry whole, where the engine keeps the digests of the latest.
 */
final class ReferenceChannel {
    final int id;
    final List<Entry> entries = new ArrayList<>();
    ReferenceSession session;
    ChannelState state = ChannelState.NEW;

    ReferenceChannel(final int id) {
        this.id = id;
    }

    /**
     * An applied entry of the wallet service's log.
     */
    record Entry(CommandBytes command, EntryResult result) {
        boolean isSameAs(final CommandBytes c) {
            return c.template() == command.template() && Arrays.equals(
                c.array(), CommandBytes.BODY_AT, c.length(), command.array(), CommandBytes.BODY_AT, command.length());
        }
    }
}
