package io.everbook.engine.reference;

import io.everbook.protocol.Reason;

/**
 * Who may do what, to whom (design rule 18).
 */
final class ReferenceAuthority {
    private final ReferenceState state;

    ReferenceAuthority(final ReferenceState state) {
        this.state = state;
    }

    Reason reason(final ReferenceSession sender, final CommandBytes c) {
        final CommandTable row = CommandTable.of(c.template());
        if (!sender.hasAny(row.roles)) {
            return Reason.NOT_AUTHORISED;
        }
        return switch (row) {
            case MASS_CANCEL -> ofMassCancel(sender, c.i32(48));
            case PROTECT_MARKET_MAKER -> ofMassCancel(sender, c.i32(64));
            case DEFINE_ACCOUNT -> ofParticipant(sender, c.i32(52));
            case CHANGE_ACCOUNT -> state.accounts.containsKey(c.i32(48))
                ? ofSwitch(sender, c.i32(48), c.u8(52)) : Reason.UNKNOWN_ACCOUNT;
            case CHANGE_SESSION -> state.sessions.containsKey(c.i32(48))
                ? ofSession(sender, state.sessions.get(c.i32(48)), c) : Reason.UNKNOWN_SESSION;
            case ADJUST_BALANCE -> ofMoney(sender, c.i32(48), ReferenceSession.SYSTEM);
            case SET_FEES -> ofMoney(sender, c.i32(48), ReferenceSession.MARKET_OPS);
            default -> Reason.NONE;
        };
    }

    /** What the exchange has switched off stays off until the exchange says otherwise. */
    private Reason ofSwitch(final ReferenceSession sender, final int id, final int enabled) {
        final boolean undoes = enabled == 1 && state.accounts.get(id).offByExchange;
        return undoes && !sender.hasAny(ReferenceSession.SYSTEM)
            ? Reason.NOT_AUTHORISED : ofAccount(sender, id, ReferenceSession.SYSTEM);
    }

    /** What the exchange allows a session, its participant doesn't widen. */
    private static Reason ofSession(
        final ReferenceSession sender, final ReferenceSession target, final CommandBytes c) {
        final boolean widens = target.exchangesThrottle != null && c.i32(72) > 0 && c.i64(64) > 0
            && target.exchangesThrottle.isExceededBy(c.i32(72), c.i64(64));
        return widens && !sender.hasAny(ReferenceSession.SYSTEM)
            ? Reason.NOT_AUTHORISED : ofParticipant(sender, target.participant);
    }

    private Reason ofMoney(final ReferenceSession sender, final int id, final int owners) {
        final Reason reason = ofAccount(sender, id, owners);
        return reason == Reason.NONE && state.logicVersion >= 2 && !sender.hasAny(owners)
            ? Reason.NOT_AUTHORISED : reason;
    }

    private static Reason ofParticipant(final ReferenceSession sender, final int participant) {
        return sender.hasAny(ReferenceSession.SYSTEM) || sender.participant == participant
            ? Reason.NONE : Reason.NOT_AUTHORISED;
    }

    /** Account 0, which is nobody's or everybody's, is for the role that reaches any. */
    private Reason ofAccount(final ReferenceSession sender, final int id, final int reachesAny) {
        final ReferenceAccount account = state.accounts.get(id);
        if (account == null && id != 0) {
            return Reason.UNKNOWN_ACCOUNT;
        }
        return sender.hasAny(reachesAny) || account != null && account.participant == sender.participant
            ? Reason.NONE : Reason.NOT_AUTHORISED;
    }

    private Reason ofMassCancel(final ReferenceSession sender, final int target) {
        if (target == 0 || target == sender.id) {
            return Reason.NONE;
        }
        final ReferenceSession other = state.sessions.get(target);
        if (other == null) {
            return Reason.UNKNOWN_SESSION;
        }
        final int operators = ReferenceSession.MARKET_OPS | ReferenceSession.SYSTEM;
        final boolean same = other.participant == sender.participant;
        return sender.hasAny(same ? operators | ReferenceSession.RISK : operators)
            ? Reason.NONE : Reason.NOT_AUTHORISED;
    }
}
