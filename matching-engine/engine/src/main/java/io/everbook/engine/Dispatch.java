package io.everbook.engine;

import io.everbook.api.internal.NotInlined;
import io.everbook.engine.admin.SiteCommands;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.event.EventPublisher;
import io.everbook.engine.gate.AbsentSessions;
import io.everbook.engine.gate.CommandGate;
import io.everbook.engine.gate.KeyCommands;
import io.everbook.engine.gate.Logons;
import io.everbook.engine.money.MoneyCommands;
import io.everbook.engine.phase.DueWork;
import io.everbook.engine.phase.Generations;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.ConnectionClosedDecoder;
import io.everbook.protocol.ConnectionOpenedDecoder;
import io.everbook.protocol.DiskReportDecoder;
import io.everbook.protocol.GatewayRemarkDecoder;
import io.everbook.protocol.GenerationStartedDecoder;
import io.everbook.protocol.LeaderMoveDecoder;
import io.everbook.protocol.LogonDecoder;
import io.everbook.protocol.MarkSafeDecoder;
import io.everbook.protocol.Reason;
import io.everbook.protocol.RecoverKeyDecoder;
import io.everbook.protocol.SiteDecreeDecoder;
import io.everbook.protocol.SiteReportDecoder;
import io.everbook.protocol.TermStartedDecoder;
import io.everbook.protocol.TestRequestDecoder;
import io.everbook.protocol.TimeAdvancedDecoder;

/** Passes each command through the admission checks and then to its handler. */
final class Dispatch {
    private final EngineState state;
    private final IncomingCommand command;
    private final EventPublisher publisher;
    private final CommandGate gate;
    private final Logons logons;
    private final AbsentSessions absent;
    private final SiteCommands siteCommands;
    private final KeyCommands keys;
    private final Generations generations;
    private final DueWork dueWork;
    private final MoneyCommands money;
    private final CommandRouter router;

    Dispatch(final EngineState state, final Assembly parts) {
        this.state = state;
        command = parts.command;
        publisher = parts.orderEvents;
        gate = parts.gate;
        logons = parts.logons;
        absent = parts.absentSessions;
        siteCommands = parts.siteCommands;
        keys = parts.keys;
        generations = parts.generations;
        dueWork = parts.dueWork;
        money = parts.money;
        router = new CommandRouter(state, parts);
    }

    /** Processes the command and returns its template id, or 0 if its form or origin is invalid. */
    @NotInlined
    int take() {
        if (gate.passesAtOnce(command)) {
            conclude(command.digest(), router.decidePlain());
        } else if (gate.passesForm(command)) {
            route();
        } else {
            return 0;
        }
        return command.templateId();
    }

    @NotInlined
    private void route() {
        // A faulty command passes the gate only if it is counted, as every command is before its logic version.
        if (command.fault() != Reason.NONE) {
            decideNext();
            return;
        }
        switch (command.templateId()) {
            case LogonDecoder.TEMPLATE_ID -> logons.logon(command);
            case TestRequestDecoder.TEMPLATE_ID -> logons.testRequest(command);
            case ConnectionOpenedDecoder.TEMPLATE_ID -> logons.connectionOpened(command);
            case ConnectionClosedDecoder.TEMPLATE_ID -> logons.connectionClosed(command);
            case TermStartedDecoder.TEMPLATE_ID -> logons.termStarted(command);
            case SiteReportDecoder.TEMPLATE_ID -> siteCommands.report(command);
            case TimeAdvancedDecoder.TEMPLATE_ID -> dueWork.onTimeAdvanced();
            case LeaderMoveDecoder.TEMPLATE_ID -> {
            }
            case GenerationStartedDecoder.TEMPLATE_ID, SiteDecreeDecoder.TEMPLATE_ID -> generations.apply(command);
            case GatewayRemarkDecoder.TEMPLATE_ID -> absent.onGatewayRemark(command);
            case MarkSafeDecoder.TEMPLATE_ID -> money.onMark(command);
            case DiskReportDecoder.TEMPLATE_ID -> siteCommands.reportDisk(command);
            case RecoverKeyDecoder.TEMPLATE_ID -> recoverKey();
            default -> decideNext();
        }
    }

    private void recoverKey() {
        final Reason reason = keys.recover(command);
        if (reason != Reason.NONE) {
            publisher.refused(command, reason);
        }
    }

    private void decideNext() {
        if (gate.passesNumber(command)) {
            conclude(command.digest(), router.decide());
        }
    }

    /** The digest is computed first, where its branches on the length are predicted along with the template. */
    private void conclude(final long digest, final Reason reason) {
        if (reason != Reason.NONE) {
            command.orderId(command.orderId() == 0 ? command.namedOrderId() : command.orderId());
            publisher.rejected(command, reason);
        }
        command.session().decided(digest, state.sequence(), reason, command.orderId());
    }
}
