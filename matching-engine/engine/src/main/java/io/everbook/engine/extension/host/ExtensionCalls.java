package io.everbook.engine.extension.host;

import io.everbook.api.extension.CommandView;
import io.everbook.api.extension.Debit;
import io.everbook.api.extension.Extension;
import io.everbook.api.extension.ExtensionHost;
import io.everbook.api.extension.ExtensionIds;
import io.everbook.api.extension.OrderView;
import io.everbook.api.extension.Role;
import io.everbook.api.extension.TradeView;
import io.everbook.api.extension.Verdict;
import io.everbook.engine.book.Instrument;
import io.everbook.engine.event.EventFrame;
import io.everbook.engine.event.ExtensionPublisher;
import io.everbook.engine.extension.host.Transaction.Access;
import io.everbook.engine.risk.BalanceTable;
import io.everbook.engine.state.EngineState;
import io.everbook.protocol.Reason;

import java.util.Objects;
import java.util.function.BiFunction;

/**
 * The calls that the engine makes to extensions. Each has a safe result for an extension that has failed (EXT-4).
 * Arguments travel in a reusable holder, so that no lambda captures anything and nothing is allocated.
 */
public final class ExtensionCalls {
    private final Transaction transaction;
    private final Requests requests;
    private final Hosts hosts;
    private final BalanceTable balances;
    private final Arguments arguments = new Arguments();
    private boolean hadChanges;

    /** Creates the instances of a restored state. */
    public ExtensionCalls(final EngineState state, final EventFrame frame) {
        transaction = new Transaction(state, new ExtensionPublisher(state, frame));
        requests = new Requests(state);
        hosts = new Hosts(state, transaction, requests);
        balances = state.ledger().balances();
    }

    /** {@return the active extensions} */
    public Hosts hosts() {
        return hosts;
    }

    /** {@return the transaction, for callers of {@link #onTrade}} */
    public Transaction transaction() {
        return transaction;
    }

    /** {@return the requests of the last command or timer} */
    public Requests requests() {
        return requests;
    }

    /** {@return the role that a command needs, or null} */
    public Role roleFor(final Host host, final CommandView command) {
        final Object role = transaction.call(host, Access.READ,
            (extension, view) -> Objects.requireNonNullElse(extension.roleFor(view.type()), view), command);
        return role instanceof Role known ? known : null;
    }

    /** Decides a command. If it is accepted, the caller responds, flushes the events and runs the requests. */
    public Reason onCommand(final Host host, final CommandView command) {
        transaction.begin();
        requests.sentBy(command.session(), command.account());
        final Reason reason = checked(host, transaction.call(host, Access.REQUESTS, Extension::onCommand, command));
        if (reason == Reason.NONE) {
            transaction.commit();
        } else {
            transaction.rollBack();
            requests.drain();
        }
        return reason;
    }

    /** Runs the first timer, which stays set if the call fails. The caller runs the requests. */
    public void onTimer(final Host host) {
        requests.sentBy(0, 0);
        transaction.begin();
        transaction.end(transaction.call(host, Access.REQUESTS, (extension, own) -> {
            final long key = own.stored().timers().firstKey();
            own.schedule(key, ExtensionHost.NEVER);
            extension.onTimer(key);
            return own;
        }, host) != null);
    }

    /** Checks an order. The call's changes are kept only if the check is final and admits the order. */
    public Reason checkOrder(final Instrument instrument, final OrderView order, final boolean isFinal) {
        final Host host = hosts.of(instrument);
        transaction.begin();
        final Reason reason = checked(host, transaction.call(host, Access.EFFECTS, Extension::checkOrder, order));
        if (isFinal) {
            transaction.end(reason == Reason.NONE);
        } else {
            hadChanges = transaction.rollBack();
        }
        return reason;
    }

    /** {@return whether the last check that was not final tried to change anything} */
    public boolean hadChanges() {
        return hadChanges;
    }

    /** Checks both sides of a match. */
    public Verdict checkTrade(final Instrument instrument, final TradeView trade) {
        return Objects.requireNonNullElse(
            transaction.call(hosts.of(instrument), Access.READ, Extension::checkTrade, trade), Verdict.REFUSED);
    }

    /** Checks a reversal, or a trade at its corrected price. */
    public Reason checkCorrection(final Instrument instrument, final TradeView trade) {
        final Host host = hosts.of(instrument);
        return checked(host, transaction.call(host, Access.READ, Extension::checkCorrection, trade));
    }

    /** Settles a trade within the caller's transaction, and returns whether that succeeded. */
    public boolean onTrade(final Instrument instrument, final TradeView trade) {
        return transaction.call(hosts.of(instrument), Access.EFFECTS, (extension, view) -> {
            extension.onTrade(view);
            return view;
        }, trade) != null;
    }

    /** Delivers the oldest report about the extension's orders. */
    public void onOrderReport(final Host host) {
        host.stored().reports().take();
        transaction.begin();
        transaction.end(transaction.call(host, Access.EFFECTS, (extension, report) -> {
            switch (report.kind()) {
                case ENTERED -> extension.onOrderEntered(report);
                case REJECTED -> extension.onOrderRejected(report);
                case FILLED -> extension.onOrderFilled(report);
                default -> extension.onOrderClosed(report);
            }
            return report;
        }, host.stored().reports()) != null);
    }

    /** Reports that an account has no order left. */
    public void onOrdersEnded(final Instrument instrument, final int account) {
        arguments.account = account;
        report(instrument, (extension, given) -> {
            extension.onOrdersEnded(given.account, given.instrument);
            return given;
        });
    }

    /** Reports that one of an account's orders has ended or been amended, and that it has orders left. */
    public void onOrdersChanged(final Instrument instrument, final int account) {
        arguments.account = account;
        report(instrument, (extension, given) -> {
            extension.onOrdersChanged(given.account, given.instrument);
            return given;
        });
    }

    /** Reports a new trading state to the instrument's owner, if it has one. */
    public void onStateChange(final Instrument instrument) {
        report(instrument, (extension, given) -> {
            extension.onStateChange(given.instrument);
            return given;
        });
    }

    /** Reports an outage to the instrument's owner, if it has one. */
    public void onOutage(final Instrument instrument) {
        report(instrument, (extension, given) -> {
            extension.onOutage(given.instrument);
            return given;
        });
    }

    private void report(final Instrument instrument, final BiFunction<Extension, Arguments, Arguments> call) {
        if (instrument.ownership() != null) {
            transaction.begin();
            transaction.end(ask(instrument, Access.EFFECTS, call) != null);
        }
    }

    private <R> R ask(
        final Instrument instrument, final Access access, final BiFunction<Extension, Arguments, R> call) {
        arguments.instrument = instrument.id();
        return transaction.call(hosts.of(instrument), access, call, arguments);
    }

    /** {@return whether any instrument's auction may end, or its reopening may start matching} */
    public boolean mayOpen(final Instrument instrument) {
        return !instrument.isCleared() || Boolean.TRUE.equals(
            ask(instrument, Access.READ, (extension, given) -> extension.mayOpen(given.instrument)));
    }

    /** {@return whether an account keeps its orders for an uncross; a fault cancels none} */
    public boolean mayJoinUncross(final Instrument instrument, final int account) {
        arguments.account = account;
        return !Boolean.FALSE.equals(ask(instrument, Access.READ,
            (extension, given) -> extension.mayJoinUncross(given.account, given.instrument)));
    }

    /** Checks the changed filters of any instrument. */
    public Reason checkInstrument(final Instrument instrument) {
        return instrument.ownership() == null ? Reason.NONE : checked(hosts.of(instrument),
            ask(instrument, Access.READ, (extension, given) -> extension.checkInstrument(given.instrument)));
    }

    /** Asks each extension that has the asset. A failed one blocks only its fund and the accounts with positions. */
    public Reason checkDebit(final Debit debit, final int account, final int asset, final long amount) {
        for (int place = 0; place < hosts.count(); place++) {
            final Host host = hosts.at(place);
            final Reason reason = host.stored().hasAsset(asset)
                ? checkDebit(host, arguments.debit(debit, account, asset, amount)) : Reason.NONE;
            if (reason != Reason.NONE && (!host.hasFailed() || host.hasPositionIn(account, asset)
                || ExtensionIds.extensionOfAccount(account) == host.stored().id())) {
                return reason;
            }
        }
        return Reason.NONE;
    }

    private Reason checkDebit(final Host host, final Arguments debit) {
        return checked(host, transaction.call(host, Access.READ,
            (extension, given) -> extension.checkDebit(given.debit, given.account, given.asset, given.amount), debit));
    }

    /** Whether a transfer keeps the limit of postings. Only an extension's postings can add up to more (EXT-9). */
    public boolean mayCredit(final int account, final int asset, final long amount) {
        return hosts.count() == 0 || balances.balance(account, asset) <= ExtensionPostings.MAX_BALANCE - amount;
    }

    /** Has all extensions forget an account, or none. */
    public Reason onAccountClose(final int account) {
        Reason reason = Reason.NONE;
        arguments.account = account;
        transaction.begin();
        for (int place = 0; place < hosts.count() && reason == Reason.NONE; place++) {
            reason = checked(hosts.at(place), transaction.call(hosts.at(place), Access.TABLES,
                (extension, given) -> extension.onAccountClose(given.account), arguments));
        }
        transaction.end(reason == Reason.NONE);
        return reason;
    }

    /** Clients act on the reasons of the session protocol, so an extension must not return them. */
    private static Reason checked(final Host host, final Reason reason) {
        if (reason != null && reason != Reason.NONE && (reason.value() < Reason.NOT_AUTHORISED.value()
            || reason == Reason.LOST || reason == Reason.QUARANTINED || reason == Reason.AWAITS_APPROVAL
            || reason == Reason.NULL_VAL)) {
            host.fail(new IllegalArgumentException("only the engine can reject a command with " + reason));
        }
        return host.hasFailed() ? Reason.EXTENSION_FAILED : reason;
    }

    private static final class Arguments {
        private Debit debit;
        private int instrument;
        private int account;
        private int asset;
        private long amount;

        Arguments debit(final Debit debit, final int account, final int asset, final long amount) {
            this.debit = debit;
            this.account = account;
            this.asset = asset;
            this.amount = amount;
            return this;
        }
    }
}
