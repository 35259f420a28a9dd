package io.everbook.engine.event;

import io.everbook.engine.command.IncomingCommand;
import io.everbook.engine.session.Throttle;
import io.everbook.protocol.AccountChangedEncoder;
import io.everbook.protocol.AccountDefinedEncoder;
import io.everbook.protocol.ChangeAccountDecoder;
import io.everbook.protocol.ChangeSessionDecoder;
import io.everbook.protocol.DeadMansSwitchSetEncoder;
import io.everbook.protocol.DefineAccountDecoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.SessionChangedEncoder;

/** Encodes the responses to commands about accounts and sessions. Every byte is written, padding too. */
public final class AccountPublisher {
    private final EventFrame frame;
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final AccountDefinedEncoder defined = new AccountDefinedEncoder();
    private final AccountChangedEncoder changed = new AccountChangedEncoder();
    private final SessionChangedEncoder sessionChanged = new SessionChangedEncoder();
    private final DeadMansSwitchSetEncoder switchSet = new DeadMansSwitchSetEncoder();

    /** Creates the publisher. All its events are terminal responses. */
    public AccountPublisher(final EventFrame frame) {
        this.frame = frame;
    }

    /** AccountDefined: a new account is enabled. */
    public void defined(final IncomingCommand command, final DefineAccountDecoder account) {
        defined.wrapAndApplyHeader(frame.buffer(), frame.claim(AccountDefinedEncoder.BLOCK_LENGTH), messageHeader)
            .commandNumber(command.number())
            .account(account.account())
            .participant(account.participant())
            .tradeGroup(account.tradeGroup())
            .pad1(0);
        frame.response(defined.header(), command.session());
    }

    /** Publishes AccountChanged, with the numbers of cancellations in this record and in later ones. */
    public void changed(
        final IncomingCommand command, final ChangeAccountDecoder account, final int cancelled, final int remaining) {
        changed.wrapAndApplyHeader(frame.buffer(), frame.claim(AccountChangedEncoder.BLOCK_LENGTH), messageHeader)
            .commandNumber(command.number())
            .account(account.account())
            .cancelled(cancelled)
            .remaining(remaining)
            .enabled(account.enabled())
            .pad1((short) 0)
            .pad2(0);
        frame.response(changed.header(), command.session());
    }

    /** Publishes SessionChanged, with the command's settings and the throttle that is in force. */
    public void changed(final IncomingCommand command, final ChangeSessionDecoder now, final Throttle throttle) {
        sessionChanged.wrapAndApplyHeader(
                frame.buffer(), frame.claim(SessionChangedEncoder.BLOCK_LENGTH), messageHeader)
            .commandNumber(command.number())
            .graceNs(now.graceNs())
            .throttleWindowNs(throttle == null ? now.throttleWindowNs() : throttle.windowNs())
            .throttleLimit(throttle == null ? 0 : throttle.limit())
            .targetSession(now.targetSession())
            .account(now.account())
            .selfTradePrevention(now.selfTradePrevention())
            .disconnectPolicy(now.disconnectPolicy())
            .pad1(0);
        frame.response(sessionChanged.header(), command.session());
    }

    /** DeadMansSwitchSet; 0: there is no countdown any more. */
    public void deadMansSwitchSet(final IncomingCommand command, final long dueNs) {
        switchSet.wrapAndApplyHeader(frame.buffer(), frame.claim(DeadMansSwitchSetEncoder.BLOCK_LENGTH), messageHeader)
            .commandNumber(command.number())
            .dueNs(dueNs);
        frame.response(switchSet.header(), command.session());
    }
}
