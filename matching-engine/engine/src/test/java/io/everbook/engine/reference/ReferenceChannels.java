package io.everbook.engine.reference;

import io.everbook.protocol.ChannelState;
import io.everbook.protocol.Reason;

import java.util.List;
import java.util.stream.Stream;

import static io.everbook.engine.reference.ReferenceChecks.first;
import static io.everbook.engine.reference.ReferenceChecks.when;

/**
 * The states of channels, and the events about them and their withdrawals (CHN-1, CHN-3, CHN-4, RES-1, RES-3).
 */
final class ReferenceChannels {
    private static final int PAGE = 256;

    private final ReferenceState state;

    ReferenceChannels(final ReferenceState state) {
        this.state = state;
    }

    Reason accessReason(final ReferenceChannel channel) {
        return first(
            () -> when(channel == null, Reason.UNKNOWN_CHANNEL),
            () -> when(channel.session != state.deciding && !state.deciding.hasAny(ReferenceSession.SYSTEM),
                Reason.NOT_AUTHORISED));
    }

    Outcome define(final CommandBytes c) {
        final ReferenceSession session = state.sessions.get(c.i32(52));
        final Reason reason = first(
            () -> when(c.i32(48) < 1 || c.i32(48) > 1_023 || c.u8(56) > 1, Reason.INVALID_FIELD),
            () -> when(session == null, Reason.UNKNOWN_SESSION),
            () -> when(session.roles != ReferenceSession.CUSTODY, Reason.INVALID_COMBINATION));
        return Outcome.unless(reason, () -> {
            final ReferenceChannel channel = state.channels.computeIfAbsent(c.i32(48), ReferenceChannel::new);
            channel.session = session;
            if (c.u8(56) == 1 || channel.state == ChannelState.SUSPENDED) {
                channel.state = c.u8(56) == 1 ? ChannelState.SUSPENDED : ChannelState.NEW;
            }
            report(channel);
            describe(state.answer("ChannelStatus"), channel);
        });
    }

    Outcome query(final CommandBytes c) {
        final ReferenceChannel channel = state.channels.get(c.i32(56));
        return Outcome.unless(accessReason(channel), () -> {
            final List<ReferenceWithdrawal> rest =
                state.withdrawals.stream().filter(w -> w.terms.channel() == channel.id && w.id > c.i64(48)).toList();
            rest.stream().limit(PAGE).forEach(w -> report(w, state.deciding));
            describe(state.answer("ChannelStatus"), channel)
                .with("continueAfter", state.meets("CHN-4", rest.size() > PAGE) ? rest.get(PAGE - 1).id : 0);
        });
    }

    Outcome resume(final CommandBytes c) {
        final ReferenceChannel channel = state.channels.get(c.i32(56));
        final Reason reason = first(
            () -> accessReason(channel),
            () -> gapReason(channel, c.i64(48) != channel.entries.size() || c.i32(60) != state.generation()),
            () -> when(channel.state == ChannelState.SUSPENDED, Reason.CHANNEL_CLOSED));
        return Outcome.unless(reason, () -> {
            channel.state = ChannelState.OPEN;
            describe(state.answer("ChannelStatus"), channel);
        });
    }

    /** A ChannelStatus precedes the reject for a gap. */
    Reason gapReason(final ReferenceChannel channel, final boolean isGap) {
        if (isGap) {
            report(channel);
        }
        return when(isGap, Reason.ENTRY_GAP);
    }

    void closeAll() {
        state.channels.values().stream().filter(channel -> channel.state != ChannelState.SUSPENDED)
            .forEach(channel -> channel.state = ChannelState.CLOSED);
        state.channels.values().forEach(this::report);
    }

    /** Reports a transition to the requester and the channel, apart from a sender that gets it as the response. */
    void announce(final ReferenceWithdrawal w, final ReferenceSession sender) {
        Stream.of(w.requester, state.channels.get(w.terms.channel()).session)
            .filter(session -> session != null && session != sender).forEach(session -> report(w, session));
        if (sender != null) {
            respond(w);
        }
    }

    void respond(final ReferenceWithdrawal w) {
        describe(state.answer("WithdrawalUpdated"), w);
    }

    private void report(final ReferenceWithdrawal w, final ReferenceSession session) {
        describe(state.event("WithdrawalUpdated", session).with("commandNumber", 0), w);
    }

    private void report(final ReferenceChannel channel) {
        describe(state.event("ChannelStatus", channel.session).with("commandNumber", 0), channel);
    }

    private void describe(final Event event, final ReferenceWithdrawal w) {
        w.terms.describe(event).with("withdrawalId", w.id).with("expireTimeNs", w.expireTimeNs)
            .with("commitSequence", w.commitSequence).with("claim", w.claim)
            .with("lastEntry", state.channels.get(w.terms.channel()).entries.size())
            .with("generation", state.generation()).with("state", w.state).with("restated", w.restated);
    }

    private Event describe(final Event event, final ReferenceChannel channel) {
        return event.with("lastEntry", channel.entries.size()).with("continueAfter", 0)
            .with("safeSequence", state.safeSequence).with("channel", channel.id)
            .with("generation", state.generation()).with("state", channel.state);
    }
}
