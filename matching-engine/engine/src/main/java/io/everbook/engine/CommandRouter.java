package io.everbook.engine;

import io.everbook.engine.admin.AccountCommands;
import io.everbook.engine.admin.Definitions;
import io.everbook.engine.admin.DirectoryCommands;
import io.everbook.engine.admin.InstrumentCommands;
import io.everbook.engine.admin.LedgerCommands;
import io.everbook.engine.admin.LimitCommands;
import io.everbook.engine.admin.PolicyCommands;
import io.everbook.engine.admin.SettingCommands;
import io.everbook.engine.admin.SiteCommands;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.command.Templates;
import io.everbook.engine.extension.ExtensionCommands;
import io.everbook.engine.gate.AbsentSessions;
import io.everbook.engine.gate.Authority;
import io.everbook.engine.gate.BusyCheck;
import io.everbook.engine.gate.DualControlCheck;
import io.everbook.engine.gate.KeyCommands;
import io.everbook.engine.money.MoneyCommands;
import io.everbook.engine.order.ListEntry;
import io.everbook.engine.order.MassCancelling;
import io.everbook.engine.order.OrderAmend;
import io.everbook.engine.order.OrderCancel;
import io.everbook.engine.order.OrderEntry;
import io.everbook.engine.order.OrderReplace;
import io.everbook.engine.order.QuoteEntry;
import io.everbook.engine.phase.Phases;
import io.everbook.engine.phase.ReopeningCommands;
import io.everbook.engine.session.Role;
import io.everbook.engine.state.EngineState;
import io.everbook.engine.trade.ClientIds;
import io.everbook.engine.trade.QuoteProtection;
import io.everbook.protocol.AdjustBalanceDecoder;
import io.everbook.protocol.AmendOrderDecoder;
import io.everbook.protocol.AmendSpecialOrderDecoder;
import io.everbook.protocol.AssignCalendarDecoder;
import io.everbook.protocol.BustTradeDecoder;
import io.everbook.protocol.CancelOrderDecoder;
import io.everbook.protocol.CancelReplaceDecoder;
import io.everbook.protocol.ChangeAccountDecoder;
import io.everbook.protocol.ChangeInstrumentDecoder;
import io.everbook.protocol.ChangeInstrumentRulesDecoder;
import io.everbook.protocol.ChangeInstrumentStateDecoder;
import io.everbook.protocol.ChangeInstrumentTermsDecoder;
import io.everbook.protocol.ChangeLogicVersionDecoder;
import io.everbook.protocol.ChangePolicyDecoder;
import io.everbook.protocol.ChangeSessionDecoder;
import io.everbook.protocol.ChangeSettingDecoder;
import io.everbook.protocol.CloseAccountDecoder;
import io.everbook.protocol.DefineAccountDecoder;
import io.everbook.protocol.DefineAssetDecoder;
import io.everbook.protocol.DefineCalendarDecoder;
import io.everbook.protocol.DefineInstrumentDecoder;
import io.everbook.protocol.DefineKeyDecoder;
import io.everbook.protocol.DefineParticipantDecoder;
import io.everbook.protocol.DefineSessionDecoder;
import io.everbook.protocol.ExplainDecoder;
import io.everbook.protocol.ExtensionAdminCommandDecoder;
import io.everbook.protocol.ExtensionCommandDecoder;
import io.everbook.protocol.LogOutParticipantDecoder;
import io.everbook.protocol.LostCommandDecoder;
import io.everbook.protocol.MassCancelDecoder;
import io.everbook.protocol.MassQuoteDecoder;
import io.everbook.protocol.MoveLeaderDecoder;
import io.everbook.protocol.NewOrderDecoder;
import io.everbook.protocol.NewOrderListDecoder;
import io.everbook.protocol.NewSpecialOrderDecoder;
import io.everbook.protocol.ProtectMarketMakerDecoder;
import io.everbook.protocol.RaiseLimitsDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.RemarkDecoder;
import io.everbook.protocol.RemoveInstrumentDecoder;
import io.everbook.protocol.ReopenDecoder;
import io.everbook.protocol.RequireApprovalDecoder;
import io.everbook.protocol.RevokeKeyDecoder;
import io.everbook.protocol.ScheduleInstrumentStateDecoder;
import io.everbook.protocol.SetBustWindowDecoder;
import io.everbook.protocol.SetCancelCountdownDecoder;
import io.everbook.protocol.SetClientIdWindowDecoder;
import io.everbook.protocol.SetDeadMansSwitchDecoder;
import io.everbook.protocol.SetFeesDecoder;
import io.everbook.protocol.SetHolidaysDecoder;
import io.everbook.protocol.SetMarketMakerProtectionDecoder;
import io.everbook.protocol.SetNameDecoder;
import io.everbook.protocol.SetOrderLimitsDecoder;
import io.everbook.protocol.SetQuotaDecoder;
import io.everbook.protocol.SteerReopeningDecoder;

/** Checks the authorisation and the deadline of a session's next command, and routes it to the handler for its type. */
final class CommandRouter {
    private final EngineState state;
    private final IncomingCommand command;
    private final Authority authority;
    private final BusyCheck busy;
    private final DualControlCheck dualControl;
    private final KeyCommands keys;
    private final OrderEntry orderEntry;
    private final ListEntry listEntry;
    private final QuoteEntry quoteEntry;
    private final QuoteProtection protection;
    private final OrderCancel orderCancel;
    private final OrderAmend orderAmend;
    private final OrderReplace orderReplace;
    private final ClientIds clientIds;
    private final MassCancelling massCancelling;
    private final AbsentSessions absent;
    private final Phases phases;
    private final ReopeningCommands reopening;
    private final Definitions definitions;
    private final InstrumentCommands instruments;
    private final DirectoryCommands directory;
    private final AccountCommands accounts;
    private final LedgerCommands ledger;
    private final PolicyCommands policies;
    private final SiteCommands siteCommands;
    private final LimitCommands limits;
    private final SettingCommands settings;
    private final ExtensionCommands extensions;
    private final MoneyCommands money;

    CommandRouter(final EngineState state, final Assembly parts) {
        this.state = state;
        command = parts.command;
        authority = parts.authority;
        busy = parts.busy;
        dualControl = parts.dualControl;
        keys = parts.keys;
        orderEntry = parts.orderEntry;
        listEntry = parts.listEntry;
        quoteEntry = parts.quoteEntry;
        protection = parts.protection;
        orderCancel = parts.orderCancel;
        orderAmend = parts.orderAmend;
        orderReplace = parts.orderReplace;
        clientIds = parts.clientIds;
        massCancelling = parts.massCancelling;
        absent = parts.absentSessions;
        phases = parts.phases;
        reopening = parts.reopening;
        definitions = parts.definitions;
        instruments = parts.instruments;
        directory = parts.directory;
        accounts = parts.accounts;
        ledger = parts.ledger;
        policies = parts.policies;
        siteCommands = parts.siteCommands;
        limits = parts.limits;
        settings = parts.settings;
        extensions = parts.extensionCommands;
        money = parts.money;
    }

    /** Carries out the command and publishes its response, or returns the reject reason and changes nothing. */
    Reason decide() {
        final Reason fault = admissionFault();
        final Reason reason = isOverseen() ? dualControl.check(command, fault) : fault;
        return reason == Reason.NONE ? carryOut() : reason;
    }

    /** Decides a plain order, cancel or amend that has passed the gate's fast path. */
    Reason decidePlain() {
        if (isStale()) {
            return Reason.STALE;
        }
        return switch (command.templateId()) {
            case NewOrderDecoder.TEMPLATE_ID -> orderEntry.enter(command);
            case CancelOrderDecoder.TEMPLATE_ID -> orderCancel.cancel(command);
            default -> orderAmend.amend(command);
        };
    }

    /** Whether the command is administrative, or can reach other sessions' orders with the sender's roles. */
    private boolean isOverseen() {
        final int template = command.templateId();
        return command.session().roles() != Role.TRADER && Templates.existsAt(template, state.logicVersion())
            && (Templates.administers(template) || Templates.targetsOrders(template));
    }

    private Reason admissionFault() {
        if (command.fault() != Reason.NONE) {
            return command.fault();
        }
        if (!command.session().hasAnyOf(Templates.roles(command.templateId()))) {
            return Reason.NOT_AUTHORISED;
        }
        final Reason reason = authority.fault(command);
        if (reason != Reason.NONE) {
            return reason;
        }
        return isStale() ? Reason.STALE : busy.rejects(command) ? Reason.BUSY : Reason.NONE;
    }

    private boolean isStale() {
        final long validUntilNs = command.validUntilNs();
        return validUntilNs != 0 && state.timeNs() > validUntilNs;
    }

    /** This method is too long to be inlined, which leaves the JIT compiler's inlining budget to its callees. */
    private Reason carryOut() {
        return switch (command.templateId()) {
            case NewOrderDecoder.TEMPLATE_ID -> orderEntry.enter(command);
            case CancelOrderDecoder.TEMPLATE_ID -> orderCancel.cancel(command);
            case AmendOrderDecoder.TEMPLATE_ID -> orderAmend.amend(command);
            case MassCancelDecoder.TEMPLATE_ID -> massCancelling.cancel(command);
            case NewSpecialOrderDecoder.TEMPLATE_ID -> orderEntry.enterSpecial(command);
            case NewOrderListDecoder.TEMPLATE_ID -> listEntry.enter(command);
            case AmendSpecialOrderDecoder.TEMPLATE_ID -> orderAmend.amendSpecial(command);
            case CancelReplaceDecoder.TEMPLATE_ID -> orderReplace.replace(command);
            case SetClientIdWindowDecoder.TEMPLATE_ID -> clientIds.setWindow(command);
            case MassQuoteDecoder.TEMPLATE_ID -> quoteEntry.enter(command);
            case SetMarketMakerProtectionDecoder.TEMPLATE_ID -> protection.set(command);
            case ProtectMarketMakerDecoder.TEMPLATE_ID -> protection.protect(command);
            case SetCancelCountdownDecoder.TEMPLATE_ID -> absent.setCountdown(command);
            case SetDeadMansSwitchDecoder.TEMPLATE_ID -> absent.setDeadMansSwitch(command);
            case DefineParticipantDecoder.TEMPLATE_ID -> definitions.defineParticipant(command);
            case DefineSessionDecoder.TEMPLATE_ID -> definitions.defineSession(command);
            case DefineInstrumentDecoder.TEMPLATE_ID -> definitions.defineInstrument(command);
            case DefineAccountDecoder.TEMPLATE_ID -> accounts.define(command);
            case ChangeAccountDecoder.TEMPLATE_ID -> accounts.change(command);
            case CloseAccountDecoder.TEMPLATE_ID -> accounts.close(command);
            case ChangeSessionDecoder.TEMPLATE_ID -> accounts.changeSession(command);
            case AdjustBalanceDecoder.TEMPLATE_ID -> ledger.adjustBalance(command);
            case DefineAssetDecoder.TEMPLATE_ID -> instruments.defineAsset(command);
            case SetOrderLimitsDecoder.TEMPLATE_ID -> settings.setOrderLimits(command);
            case ChangeSettingDecoder.TEMPLATE_ID -> settings.change(command);
            case SetBustWindowDecoder.TEMPLATE_ID -> limits.setBustWindow(command);
            case SetFeesDecoder.TEMPLATE_ID -> ledger.setFees(command);
            case BustTradeDecoder.TEMPLATE_ID -> ledger.bustTrade(command);
            case ChangeInstrumentDecoder.TEMPLATE_ID -> instruments.changeFilters(command);
            case ChangeInstrumentRulesDecoder.TEMPLATE_ID -> instruments.changeRules(command);
            case ChangeInstrumentTermsDecoder.TEMPLATE_ID -> instruments.changeTerms(command);
            case RemoveInstrumentDecoder.TEMPLATE_ID -> instruments.remove(command);
            case ChangeInstrumentStateDecoder.TEMPLATE_ID -> phases.change(command);
            case ScheduleInstrumentStateDecoder.TEMPLATE_ID -> phases.schedule(command);
            case SetNameDecoder.TEMPLATE_ID -> directory.setName(command);
            case DefineCalendarDecoder.TEMPLATE_ID -> directory.defineCalendar(command);
            case SetHolidaysDecoder.TEMPLATE_ID -> directory.setHolidays(command);
            case AssignCalendarDecoder.TEMPLATE_ID -> directory.assignCalendar(command);
            case ReopenDecoder.TEMPLATE_ID -> reopening.reopen(command);
            case SteerReopeningDecoder.TEMPLATE_ID -> reopening.steer(command);
            case LostCommandDecoder.TEMPLATE_ID -> Reason.LOST;
            case ChangePolicyDecoder.TEMPLATE_ID -> policies.change(command);
            case ChangeLogicVersionDecoder.TEMPLATE_ID -> siteCommands.changeLogicVersion(command);
            case RaiseLimitsDecoder.TEMPLATE_ID -> limits.raise(command);
            case DefineKeyDecoder.TEMPLATE_ID -> keys.define(command);
            case RevokeKeyDecoder.TEMPLATE_ID -> keys.revoke(command);
            case LogOutParticipantDecoder.TEMPLATE_ID -> keys.logOut(command);
            case SetQuotaDecoder.TEMPLATE_ID -> keys.setQuota(command);
            case RequireApprovalDecoder.TEMPLATE_ID -> keys.requireApproval(command);
            case ExplainDecoder.TEMPLATE_ID, MoveLeaderDecoder.TEMPLATE_ID, RemarkDecoder.TEMPLATE_ID ->
                keys.note(command);
            case ExtensionCommandDecoder.TEMPLATE_ID, ExtensionAdminCommandDecoder.TEMPLATE_ID ->
                extensions.decide(command);
            default -> money.decide(command);
        };
    }
}
