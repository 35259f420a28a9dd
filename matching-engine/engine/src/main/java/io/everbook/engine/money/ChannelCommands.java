package io.everbook.engine.money;

import io.everbook.api.Epoch;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.custody.Channel;
import io.everbook.engine.custody.Column;
import io.everbook.engine.custody.Custody;
import io.everbook.engine.custody.Withdrawals;
import io.everbook.engine.event.CustodyPublisher;
import io.everbook.engine.session.Role;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.ChannelState;
import io.everbook.protocol.DefineChannelDecoder;
import io.everbook.protocol.QueryChannelDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.ResumeChannelDecoder;

/** Defines, lists, closes and resumes channels (CHN-1, CHN-3, CHN-4, RES-1, RES-3). */
final class ChannelCommands {
    private static final int PAGE = 256;

    private final EngineState state;
    private final Custody custody;
    private final CustodyPublisher events;
    private final DefineChannelDecoder define = new DefineChannelDecoder();
    private final QueryChannelDecoder query = new QueryChannelDecoder();
    private final ResumeChannelDecoder resume = new ResumeChannelDecoder();

    ChannelCommands(final EngineState state, final CustodyPublisher events) {
        this.state = state;
        this.events = events;
        custody = state.ledger().custody();
    }

    /** Checks that a channel exists, and that a wallet service acts only on its own. */
    static Reason accessFault(final IncomingCommand command, final Channel channel) {
        if (channel == null) {
            return Reason.UNKNOWN_CHANNEL;
        }
        return command.session().hasAnyOf(Role.CUSTODY) && channel.session() != command.sessionId()
            ? Reason.NOT_AUTHORISED : Reason.NONE;
    }

    Reason define(final IncomingCommand command) {
        define.wrap(command.buffer(), command.bodyOffset(), DefineChannelDecoder.BLOCK_LENGTH, command.version());
        if (define.channel() < 1 || define.channel() > Channel.MAX_ID || define.suspended() > 1) {
            return Reason.INVALID_FIELD;
        }
        final Session session = state.sessions().find(define.custodySession());
        if (session == null) {
            return Reason.UNKNOWN_SESSION;
        }
        if (!session.hasAnyOf(Role.CUSTODY)) {
            return Reason.INVALID_COMBINATION;
        }
        final Channel channel = custody.define(define.channel());
        channel.session(session.id());
        if (define.suspended() == 1) {
            channel.state(ChannelState.SUSPENDED);
        } else if (channel.state() == ChannelState.SUSPENDED) {
            channel.state(ChannelState.NEW);
        }
        events.status(channel);
        events.statusResponse(command, channel, 0);
        return Reason.NONE;
    }

    Reason query(final IncomingCommand command) {
        query.wrap(command.buffer(), command.bodyOffset(), QueryChannelDecoder.BLOCK_LENGTH, command.version());
        final Channel channel = custody.channel(query.channel());
        final Reason reason = accessFault(command, channel);
        if (reason == Reason.NONE) {
            final Withdrawals rows = custody.withdrawals();
            int row = rows.firstAfter(channel.id(), query.afterWithdrawal());
            long lastId = 0;
            for (int i = 0; i < PAGE && row != Withdrawals.NONE; i++) {
                events.withdrawal(row, command.session());
                lastId = rows.get(row, Column.ID);
                row = rows.next(row);
            }
            events.statusResponse(command, channel, row == Withdrawals.NONE ? 0 : lastId);
        }
        return reason;
    }

    Reason resume(final IncomingCommand command) {
        resume.wrap(command.buffer(), command.bodyOffset(), ResumeChannelDecoder.BLOCK_LENGTH, command.version());
        final Channel channel = custody.channel(resume.channel());
        final Reason reason = accessFault(command, channel);
        if (reason != Reason.NONE) {
            return reason;
        }
        if (resume.generation() != Epoch.generation(state.epoch()) || resume.lastEntry() != channel.lastEntry()) {
            events.status(channel);
            return Reason.ENTRY_GAP;
        }
        if (channel.state() == ChannelState.SUSPENDED) {
            return Reason.CHANNEL_CLOSED;
        }
        channel.state(ChannelState.OPEN);
        events.statusResponse(command, channel, 0);
        return Reason.NONE;
    }

    void closeAll() {
        for (final Channel channel : custody.channels()) {
            if (channel.state() != ChannelState.SUSPENDED) {
                channel.state(ChannelState.CLOSED);
            }
            events.status(channel);
        }
    }
}
