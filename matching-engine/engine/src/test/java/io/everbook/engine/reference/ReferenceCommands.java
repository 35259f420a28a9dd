package io.everbook.engine.reference;

import io.everbook.protocol.NameKind;
import io.everbook.protocol.Reason;

/**
 * Which family of rules decides which command.
 */
final class ReferenceCommands {
    private final ReferenceParts parts;
    private final ReferenceCancels cancels;
    private final ReferenceEntry entry;
    private final ReferenceAmends amends;
    private final ReferenceDefinitions definitions;
    private final ReferenceInstruments instruments;
    private final ReferenceWalletLog walletLog;
    private final ReferenceTransfers transfers;

    ReferenceCommands(final ReferenceParts parts) {
        this.parts = parts;
        this.cancels = new ReferenceCancels(parts);
        this.entry = new ReferenceEntry(parts);
        this.amends = new ReferenceAmends(parts);
        this.definitions = new ReferenceDefinitions(parts.state);
        this.instruments = new ReferenceInstruments(parts);
        this.walletLog = new ReferenceWalletLog(parts);
        this.transfers = new ReferenceTransfers(parts);
    }

    Outcome execute(final ReferenceSession sender, final CommandBytes c) {
        final Outcome outcome = decide(sender, c);
        parts.state.instruments.values().forEach(parts.positions::trim);
        return outcome;
    }

    private Outcome decide(final ReferenceSession sender, final CommandBytes c) {
        return switch (c.template()) {
            case CommandBytes.NEW_ORDER -> entry.plain(sender, c);
            case CommandBytes.NEW_SPECIAL_ORDER -> entry.special(sender, c);
            case CommandBytes.NEW_ORDER_LIST -> entry.list(sender, c);
            case CommandBytes.CANCEL_ORDER, CommandBytes.AMEND_ORDER, CommandBytes.AMEND_SPECIAL_ORDER ->
                ofOrder(sender, c);
            case CommandBytes.CANCEL_REPLACE -> entry.replace(sender, c, cancels);
            case CommandBytes.SET_CLIENT_ID_WINDOW -> parts.accounts.setClientIdWindow(sender, c);
            case CommandBytes.CHANGE_INSTRUMENT_TERMS -> instruments.changeTerms(c);
            case CommandBytes.MASS_QUOTE -> parts.quotes.enter(sender, c, entry);
            case CommandBytes.SET_PROTECTION -> parts.quotes.protect(sender, c);
            case CommandBytes.PROTECT_MARKET_MAKER -> parts.quotes.protectOrders(sender, c);
            case CommandBytes.SET_CANCEL_COUNTDOWN -> parts.quotes.setCountdown(sender, c);
            case CommandBytes.SET_DEAD_MANS_SWITCH -> parts.accounts.setDeadMansSwitch(sender, c);
            case CommandBytes.MASS_CANCEL -> cancels.massCancel(sender, c);
            case CommandBytes.DEFINE_PARTICIPANT -> definitions.participant(c);
            case CommandBytes.DEFINE_SESSION -> definitions.session(c);
            case CommandBytes.CHANGE_LOGIC_VERSION -> definitions.logicVersion(c, parts.phases);
            case CommandBytes.DEFINE_ASSET -> parts.assets.define(c);
            case CommandBytes.SET_ORDER_LIMITS -> parts.sizes.set(c);
            case CommandBytes.CHANGE_SETTING -> new ReferenceSettings(parts).change(c);
            case CommandBytes.CLOSE_ACCOUNT -> closeAccount(c);
            case CommandBytes.SET_BUST_WINDOW -> parts.balances.setWindow(c);
            case CommandBytes.SET_NAME -> parts.directory.setName(c);
            case CommandBytes.DEFINE_CALENDAR -> parts.directory.defineCalendar(c);
            case CommandBytes.SET_HOLIDAYS -> parts.directory.setHolidays(c);
            case CommandBytes.ASSIGN_CALENDAR -> parts.directory.assignCalendar(c);
            case CommandBytes.EXTENSION, CommandBytes.EXTENSION_ADMIN -> Outcome.rejected(Reason.UNKNOWN_EXTENSION);
            case CommandBytes.RAISE_LIMITS -> definitions.limits(c);
            default -> c.template() < CommandBytes.DEFINE_ACCOUNT ? ofInstrument(c) : ofAccount(sender, c);
        };
    }

    private Outcome closeAccount(final CommandBytes c) {
        final Outcome outcome = parts.balances.closeAccount(c);
        if (outcome.isAccepted()) {
            parts.directory.freeName(NameKind.ACCOUNT, c.i32(48));
        }
        return outcome;
    }

    private Outcome ofAccount(final ReferenceSession sender, final CommandBytes c) {
        return switch (c.template()) {
            case CommandBytes.DEFINE_ACCOUNT -> parts.accounts.define(c);
            case CommandBytes.CHANGE_ACCOUNT -> parts.accounts.change(sender, c);
            case CommandBytes.CHANGE_SESSION -> parts.accounts.changeSession(sender, c);
            case CommandBytes.ADJUST_BALANCE -> parts.balances.adjust(c);
            case CommandBytes.SET_FEES -> parts.balances.setFees(c);
            case CommandBytes.BUST_TRADE -> parts.balances.bust(c);
            default -> ofCustody(c);
        };
    }

    private Outcome ofCustody(final CommandBytes c) {
        return switch (c.template()) {
            case CommandBytes.SET_SAFETY -> parts.safety.configure(c);
            case CommandBytes.AWAIT_SAFE -> parts.safety.await(c);
            case CommandBytes.DEFINE_CHANNEL -> parts.channels.define(c);
            case CommandBytes.QUERY_CHANNEL -> parts.channels.query(c);
            case CommandBytes.RESUME_CHANNEL -> parts.channels.resume(c);
            case CommandBytes.DEPOSIT -> walletLog.deposit(c);
            case CommandBytes.REVERSE_DEPOSIT -> walletLog.reverse(c);
            case CommandBytes.CLAIM_WITHDRAWAL -> walletLog.claim(c);
            case CommandBytes.SETTLE_WITHDRAWAL -> walletLog.settle(c);
            case CommandBytes.REQUEST_WITHDRAWAL -> parts.withdrawals.request(c);
            case CommandBytes.CANCEL_WITHDRAWAL -> parts.withdrawals.cancel(c);
            case CommandBytes.COMMIT_WITHDRAWAL -> parts.withdrawals.commit(c);
            case CommandBytes.SET_WITHDRAWAL_LIMIT -> parts.withdrawals.limits.set(c);
            case CommandBytes.TRANSFER -> transfers.transfer(c);
            default -> throw new IllegalStateException("template " + c.template());
        };
    }

    private Outcome ofOrder(final ReferenceSession sender, final CommandBytes c) {
        final Reason reason = cancels.namingReason(sender, c);
        if (reason != Reason.NONE) {
            return Outcome.rejected(reason);
        }
        final ReferenceOrder order = cancels.named(sender, c);
        return switch (c.template()) {
            case CommandBytes.CANCEL_ORDER -> cancels.cancel(order);
            case CommandBytes.AMEND_ORDER -> amends.amend(order, c);
            default -> amends.amendSpecial(order, c);
        };
    }

    private Outcome ofInstrument(final CommandBytes c) {
        return switch (c.template()) {
            case CommandBytes.DEFINE_INSTRUMENT -> instruments.define(c);
            case CommandBytes.CHANGE_INSTRUMENT -> instruments.change(c);
            case CommandBytes.CHANGE_INSTRUMENT_RULES -> instruments.changeRules(c);
            case CommandBytes.REMOVE_INSTRUMENT -> instruments.remove(c);
            case CommandBytes.CHANGE_INSTRUMENT_STATE -> parts.phases.change(c);
            case CommandBytes.SCHEDULE_INSTRUMENT_STATE -> parts.phases.schedule(c);
            default -> throw new IllegalStateException("template " + c.template());
        };
    }
}
