package io.everbook.engine.gate;

import io.everbook.api.internal.Feature;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.session.Role;
import io.everbook.engine.session.Session;
import io.everbook.engine.session.Throttle;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.AdjustBalanceDecoder;
import io.everbook.protocol.ChangeAccountDecoder;
import io.everbook.protocol.ChangeSessionDecoder;
import io.everbook.protocol.DefineAccountDecoder;
import io.everbook.protocol.MassCancelDecoder;
import io.everbook.protocol.ProtectMarketMakerDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.SetFeesDecoder;
import org.agrona.DirectBuffer;

/**
 * Checks, after the role check, whether the sender may act on the account or session that its command names. RISK may
 * act only within its own participant. From logic version 2 on, it cannot move money, set fees, enable an account that
 * the exchange disabled, or relax a throttle that the exchange set.
 */
public final class Authority {
    private static final int NO_PARTICIPANT = 0;

    private final EngineState state;
    private final MassCancelDecoder massCancel = new MassCancelDecoder();
    private final ProtectMarketMakerDecoder protect = new ProtectMarketMakerDecoder();
    private final DefineAccountDecoder define = new DefineAccountDecoder();
    private final ChangeAccountDecoder changeAccount = new ChangeAccountDecoder();
    private final ChangeSessionDecoder changeSession = new ChangeSessionDecoder();
    private final AdjustBalanceDecoder adjust = new AdjustBalanceDecoder();
    private final SetFeesDecoder fees = new SetFeesDecoder();

    /** Creates the check. */
    public Authority(final EngineState state) {
        this.state = state;
    }

    /** {@return the reason why the sender is not authorised for the command's target, or NONE} */
    public Reason fault(final IncomingCommand command) {
        final DirectBuffer buffer = command.buffer();
        final int body = command.bodyOffset();
        final int version = command.version();
        return switch (command.templateId()) {
            case MassCancelDecoder.TEMPLATE_ID -> reachOrders(command,
                massCancel.wrap(buffer, body, MassCancelDecoder.BLOCK_LENGTH, version).targetSession());
            case ProtectMarketMakerDecoder.TEMPLATE_ID -> reachOrders(command,
                protect.wrap(buffer, body, ProtectMarketMakerDecoder.BLOCK_LENGTH, version).targetSession());
            case DefineAccountDecoder.TEMPLATE_ID -> reach(command, Role.SYSTEM,
                define.wrap(buffer, body, DefineAccountDecoder.BLOCK_LENGTH, version).participant());
            case ChangeAccountDecoder.TEMPLATE_ID -> reachSwitch(command,
                changeAccount.wrap(buffer, body, ChangeAccountDecoder.BLOCK_LENGTH, version));
            case ChangeSessionDecoder.TEMPLATE_ID -> reachSession(command,
                changeSession.wrap(buffer, body, ChangeSessionDecoder.BLOCK_LENGTH, version));
            case AdjustBalanceDecoder.TEMPLATE_ID -> reachMoney(command, Role.SYSTEM,
                adjust.wrap(buffer, body, AdjustBalanceDecoder.BLOCK_LENGTH, version).account());
            case SetFeesDecoder.TEMPLATE_ID -> reachMoney(command, Role.MARKET_OPS,
                fees.wrap(buffer, body, SetFeesDecoder.BLOCK_LENGTH, version).account());
            default -> Reason.NONE;
        };
    }

    /** Checks that the sender may cancel the orders of a session, which is 0 for its own. */
    private Reason reachOrders(final IncomingCommand command, final int session) {
        final Session sender = command.session();
        final Session target = session == 0 ? sender : state.sessions().find(session);
        if (target == null) {
            return Reason.UNKNOWN_SESSION;
        }
        return target == sender ? Reason.NONE : reachByRole(command,
            Role.MARKET_OPS | Role.SYSTEM | (sender.participant() == target.participant() ? Role.RISK : 0));
    }

    private Reason reachSession(final IncomingCommand command, final ChangeSessionDecoder change) {
        final Session target = state.sessions().find(change.targetSession());
        if (target == null) {
            return Reason.UNKNOWN_SESSION;
        }
        final Reason reason = reach(command, Role.SYSTEM, target.participant());
        return reason == Reason.NONE && isWiderThanSet(target.exchangesThrottle(), change)
            ? reachByRole(command, Role.SYSTEM) : reason;
    }

    private static boolean isWiderThanSet(final Throttle set, final ChangeSessionDecoder change) {
        return set != null && change.throttleLimit() > 0 && change.throttleWindowNs() > 0
            && set.isExceededBy(change.throttleLimit(), change.throttleWindowNs());
    }

    private Reason reachSwitch(final IncomingCommand command, final ChangeAccountDecoder change) {
        final Reason reason = reachAccount(command, Role.SYSTEM, change.account());
        final boolean undoes = reason == Reason.NONE && change.enabled() == 1
            && state.accounts().isOffByExchange(state.accounts().keyOf(change.account()));
        return undoes ? reachByRole(command, Role.SYSTEM) : reason;
    }

    private Reason reachMoney(final IncomingCommand command, final int owners, final int account) {
        final Reason reason = reachAnyAccount(command, owners, account);
        return reason == Reason.NONE && state.has(Feature.STRICT_RIGHTS) ? reachByRole(command, owners) : reason;
    }

    private static Reason reachByRole(final IncomingCommand command, final int roles) {
        return command.session().hasAnyOf(roles) ? Reason.NONE : Reason.NOT_AUTHORISED;
    }

    /** Account 0 belongs to no participant: it means the fee account, or all accounts. */
    private Reason reachAnyAccount(final IncomingCommand command, final int everywhere, final int id) {
        return id == 0 ? reach(command, everywhere, NO_PARTICIPANT) : reachAccount(command, everywhere, id);
    }

    private Reason reachAccount(final IncomingCommand command, final int everywhere, final int id) {
        final int key = state.accounts().keyOf(id);
        return key == Accounts.NONE
            ? Reason.UNKNOWN_ACCOUNT : reach(command, everywhere, state.accounts().participant(key));
    }

    private static Reason reach(final IncomingCommand command, final int everywhere, final int participant) {
        final Session sender = command.session();
        return sender.hasAnyOf(everywhere) || sender.participant() == participant ? Reason.NONE : Reason.NOT_AUTHORISED;
    }
}
