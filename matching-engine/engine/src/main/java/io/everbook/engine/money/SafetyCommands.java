package io.everbook.engine.money;

import io.everbook.api.Epoch;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.custody.SafeMark;
import io.everbook.engine.custody.Withdrawals;
import io.everbook.engine.event.AccessPublisher;
import io.everbook.engine.event.CustodyPublisher;
import io.everbook.engine.session.Operator;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.MarkSafeDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SafetyLevel;
import io.everbook.protocol.SetSafetyDecoder;
import io.everbook.protocol.WithdrawalState;

/** Advances the safe mark, and notifies whatever waits for it (SAF-1, SAF-2, SAF-6, WDR-4). */
final class SafetyCommands {
    private static final long MIN_INTERVAL_NS = 100_000_000;
    /** The rest waits for the next mark, so that a backlog never delays trading. */
    private static final int MAX_PER_MARK = 1_000;

    private final EngineState state;
    private final SafeMark safe;
    private final Withdrawals rows;
    private final CustodyPublisher events;
    private final AccessPublisher responses;
    private final SetSafetyDecoder setting = new SetSafetyDecoder();
    private final MarkSafeDecoder mark = new MarkSafeDecoder();

    SafetyCommands(final EngineState state, final CustodyPublisher events, final AccessPublisher responses) {
        this.state = state;
        this.events = events;
        this.responses = responses;
        safe = state.ledger().custody().safeMark();
        rows = state.ledger().custody().withdrawals();
    }

    Reason configure(final IncomingCommand command) {
        setting.wrap(command.buffer(), command.bodyOffset(), SetSafetyDecoder.BLOCK_LENGTH, command.version());
        if (setting.levelRaw() != SafetyLevel.DISK.value() && setting.levelRaw() != SafetyLevel.STANDBY.value()
            || setting.intervalNs() != 0 && setting.intervalNs() < MIN_INTERVAL_NS) {
            return Reason.INVALID_FIELD;
        }
        safe.configure(setting.level(), setting.intervalNs());
        responses.accepted(command);
        return Reason.NONE;
    }

    Reason await(final IncomingCommand command) {
        safe.await(command.session().slot(), state.sequence());
        responses.accepted(command);
        return Reason.NONE;
    }

    void mark(final IncomingCommand command) {
        mark.wrap(command.buffer(), command.bodyOffset(), MarkSafeDecoder.BLOCK_LENGTH, command.version());
        if (mark.generation() != Epoch.generation(state.epoch()) || mark.sequence() >= state.sequence()
            || safe.level() == SafetyLevel.STANDBY && mark.standby() != state.succession().designatedStandby()) {
            return;
        }
        if (mark.sequence() > safe.sequence()) {
            safe.advance(mark.sequence(), state.sequence(), state.timeNs());
            events.safeReached(state.sessions().find(Operator.SESSION));
        }
        for (int i = 0; i < MAX_PER_MARK && rows.firstAwaited() <= safe.sequence(); i++) {
            final int row = rows.nextToRelease();
            rows.move(row, WithdrawalState.RELEASED);
            events.withdrawalChanged(row, null);
        }
        for (int i = 0; i < MAX_PER_MARK && safe.firstAwaited() <= safe.sequence(); i++) {
            final Session session = state.sessions().at(safe.takeFirst());
            if (session.id() != Operator.SESSION) {
                events.safeReached(session);
            }
        }
    }
}
