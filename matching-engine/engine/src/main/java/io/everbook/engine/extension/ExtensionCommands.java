package io.everbook.engine.extension;

import io.everbook.api.extension.CommandView;
import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.command.Templates;
import io.everbook.engine.event.AccessPublisher;
import io.everbook.engine.extension.host.ExtensionCalls;
import io.everbook.engine.extension.host.Host;
import io.everbook.engine.risk.Accounts;
import io.everbook.engine.session.Role;
import io.everbook.engine.session.Session;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.ExtensionAdminCommandDecoder;
import io.everbook.protocol.ExtensionCommandDecoder;
import io.everbook.protocol.Reason;

import java.util.Objects;

/** Checks the role, account and instrument of an extension's command, and has the extension decide it (EXT-2). */
public final class ExtensionCommands {
    private final EngineState state;
    private final ExtensionCalls calls;
    private final RequestRunner requests;
    private final AccessPublisher responses;
    /** Reads both templates, which differ only in the number of values. */
    private final ExtensionAdminCommandDecoder decoder = new ExtensionAdminCommandDecoder();
    private final View view = new View();

    public ExtensionCommands(
        final EngineState state,
        final ExtensionCalls calls,
        final RequestRunner requests,
        final AccessPublisher responses) {
        this.state = state;
        this.calls = calls;
        this.requests = requests;
        this.responses = responses;
    }

    /** Publishes the response and the consequences, or returns a reject reason and changes nothing. */
    public Reason decide(final IncomingCommand command) {
        decoder.wrap(command.buffer(), command.bodyOffset(), command.blockLength(), command.version());
        final Host host = calls.hosts().find(decoder.extension());
        if (host == null) {
            return Reason.UNKNOWN_EXTENSION;
        }
        view.read(command);
        Reason reason = roleFault(command, host);
        if (reason == Reason.NONE) {
            reason = subjectFault(command);
        }
        if (reason == Reason.NONE) {
            reason = calls.onCommand(host, view);
        }
        if (reason == Reason.NONE) {
            responses.accepted(command);
            calls.transaction().events().flush();
            requests.run(host);
        }
        return reason;
    }

    /** The role must fit the template too, or an administrative command could avoid dual control. */
    private Reason roleFault(final IncomingCommand command, final Host host) {
        final io.everbook.api.extension.Role role = calls.roleFor(host, view);
        if (role == null) {
            return host.hasFailed() ? Reason.EXTENSION_FAILED : Reason.UNKNOWN_EXTENSION;
        }
        final int bit = switch (role) {
            case TRADER -> Role.TRADER;
            case RISK -> Role.RISK;
            case WITHDRAW -> Role.WITHDRAW;
            case PRICES -> Role.PRICES;
            case MARKET_OPS -> Role.MARKET_OPS;
            case SYSTEM -> Role.SYSTEM;
        };
        return command.session().hasAnyOf(bit & Templates.roles(command.templateId()))
            ? Reason.NONE : Reason.NOT_AUTHORISED;
    }

    private Reason subjectFault(final IncomingCommand command) {
        final Session sender = command.session();
        final int key = state.accounts().keyOf(view.account);
        if (view.instrument != 0 && state.instruments().find(view.instrument) == null) {
            return Reason.UNKNOWN_INSTRUMENT;
        }
        if (isAdministrative(command)) {
            return view.account != 0 && key == Accounts.NONE ? Reason.UNKNOWN_ACCOUNT : Reason.NONE;
        }
        if (view.account != 0 && !state.accounts().belongsTo(key, sender.participant())) {
            return Reason.UNKNOWN_ACCOUNT;
        }
        if (view.account != 0 && !state.accounts().isEnabled(key)) {
            return Reason.ACCOUNT_DISABLED;
        }
        return !sender.isThrottled() || sender.admitsOrder(state.timeNs()) ? Reason.NONE : Reason.THROTTLED;
    }

    private static boolean isAdministrative(final IncomingCommand command) {
        return command.templateId() == ExtensionAdminCommandDecoder.TEMPLATE_ID;
    }

    /** Holds a copy, so that an extension cannot reach the caller's buffer. */
    private final class View implements CommandView {
        private final long[] values = new long[ExtensionAdminCommandDecoder.valuesLength()];
        private int length;
        private int type;
        private int session;
        private int account;
        private int instrument;

        void read(final IncomingCommand command) {
            length = isAdministrative(command) ? values.length : ExtensionCommandDecoder.valuesLength();
            for (int i = 0; i < length; i++) {
                values[i] = decoder.values(i);
            }
            type = decoder.commandType();
            session = command.sessionId();
            account = decoder.account() != 0 || isAdministrative(command)
                ? decoder.account() : state.accounts().idOf(command.session().account());
            instrument = command.instrument();
        }

        @Override
        public int type() {
            return type;
        }

        @Override
        public int session() {
            return session;
        }

        @Override
        public int account() {
            return account;
        }

        @Override
        public int instrument() {
            return instrument;
        }

        @Override
        public long value(final int index) {
            return values[Objects.checkIndex(index, length)];
        }
    }
}
