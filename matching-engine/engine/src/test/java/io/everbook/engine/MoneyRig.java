package io.everbook.engine;

import io.everbook.api.Bytes32;
import io.everbook.api.CancelWithdrawal;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeSession;
import io.everbook.api.ClaimWithdrawal;
import io.everbook.api.Command;
import io.everbook.api.CommitWithdrawal;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineChannel;
import io.everbook.api.DefineSession;
import io.everbook.api.Deposit;
import io.everbook.api.EventDispatcher;
import io.everbook.api.EventListener;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.ResumeChannel;
import io.everbook.api.SettleWithdrawal;
import io.everbook.api.Withdrawal;
import io.everbook.protocol.BalanceChangedDecoder;
import io.everbook.protocol.ChannelStatusDecoder;
import io.everbook.protocol.CommandRejectedDecoder;
import io.everbook.protocol.EntryAppliedDecoder;
import io.everbook.protocol.MarkSafeEncoder;
import io.everbook.protocol.MessageHeaderEncoder;
import io.everbook.protocol.OrderCancelledDecoder;
import io.everbook.protocol.SafeReachedDecoder;
import io.everbook.protocol.Side;
import io.everbook.protocol.TransferBookedDecoder;
import io.everbook.protocol.WithdrawalUpdatedDecoder;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

import static io.everbook.engine.EngineRig.OPERATOR;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * An engine with channel 1, two accounts and a spot instrument. It is restored from a snapshot after every command, and
 * renders the events about money as text.
 */
final class MoneyRig implements EventListener {
    static final int ALICE = 5;
    static final int BOB = 6;
    static final int BASE = 1;
    static final int QUOTE = 2;
    static final int WALLET = 301;
    /** May withdraw from the accounts of Alice's participant. */
    static final int TREASURER = 104;
    static final long SITES = 500;

    static final EngineConfig CONFIG =
        EngineConfig.builder().spotRisk().logicVersion(7).maxOrders(64).conclude().amongSites();

    final EngineRig log = new EngineRig(CONFIG).readyToTrade();
    private final List<String> lines = new ArrayList<>();
    private long clientId;

    MoneyRig() {
        log.open(SITES, Genesis.SITES);
        accept(OPERATOR, new ChangeInstrumentRules().instrument(7).assets(BASE, QUOTE));
        accept(OPERATOR, new DefineAccount().account(ALICE).participant(10));
        accept(OPERATOR, new DefineAccount().account(BOB).participant(20));
        accept(OPERATOR, new ChangeSession().targetSession(101).account(ALICE));
        accept(OPERATOR, new ChangeSession().targetSession(201).account(BOB));
        session(TREASURER, new DefineSession().withdraw(true));
        channel(1, WALLET);
    }

    void channel(final int id, final int session) {
        session(session, new DefineSession().custody(true));
        accept(OPERATOR, new DefineChannel().channel(id).custodySession(session));
        accept(session, new ResumeChannel().channel(id));
    }

    private void session(final int id, final DefineSession roles) {
        accept(OPERATOR, roles.trader(false).newSession(id).participant(10));
        log.open(id, 10);
        log.logon(id, id);
    }

    static Deposit deposit(final long entry, final int account, final long amount) {
        return new Deposit().channel(1).entry(entry).account(account).asset(QUOTE).amount(amount);
    }

    /** A withdrawal from Alice's account with a fee of 1. */
    static Withdrawal terms(final long id, final long amount) {
        return new Withdrawal(new UUID(0, id), ALICE, QUOTE, amount, 1, 1, Bytes32.parse("address"));
    }

    List<String> request(final Withdrawal terms) {
        return send(TREASURER, new RequestWithdrawal().terms(terms));
    }

    List<String> commit(final Withdrawal terms) {
        return send(WALLET, new CommitWithdrawal().terms(terms));
    }

    List<String> requestAndCommit(final Withdrawal terms) {
        request(terms);
        return commit(terms);
    }

    List<String> cancel(final long id) {
        return send(TREASURER, new CancelWithdrawal().account(ALICE).requestId(new UUID(0, id)));
    }

    List<String> claim(final long entry, final Withdrawal terms) {
        return send(WALLET, new ClaimWithdrawal().entry(entry).terms(terms));
    }

    List<String> settle(final long entry, final long claim, final boolean paid) {
        return send(WALLET, new SettleWithdrawal().channel(1).entry(entry).claim(claim).paid(paid));
    }

    /** Enters an order for 10 at 100. */
    List<String> order(final int session, final Side side) {
        return send(session, EngineRig.limit(++clientId, side, 100, 10));
    }

    List<String> mark() {
        return mark(SITES, 0, log.engine().sequence(), -1);
    }

    List<String> mark(final long connection, final int generation, final long sequence, final int standby) {
        log.command.setMemory(0, 128, (byte) 0);
        new MarkSafeEncoder().wrapAndApplyHeader(log.command, 0, new MessageHeaderEncoder())
            .generation(generation).sequence(sequence).standby(standby).header().partition(1);
        log.raw(connection, 8 + MarkSafeEncoder.BLOCK_LENGTH);
        return events();
    }

    void accept(final int session, final Command<?> command) {
        assertThat(String.join(" ", log.send(session, command))).doesNotContain("REJECTED", "REFUSED #");
    }

    List<String> send(final int session, final Command<?> command) {
        log.send(session, command);
        return events();
    }

    List<String> events() {
        log.engine(SnapshotCopy.of(log.engine(), CONFIG));
        lines.clear();
        new EventDispatcher()
            .dispatchAll(log.events.buffer(), log.events.eventsOffset(), log.events.eventsLength(), this);
        return List.copyOf(lines);
    }

    MoneyView view() {
        return log.engine().money();
    }

    long outstanding() {
        return log.engine().venue().outstanding(QUOTE);
    }

    @Override
    public void onCommandRejected(final CommandRejectedDecoder event) {
        lines.add(event.reason().name());
    }

    @Override
    public void onOrderCancelled(final OrderCancelledDecoder event) {
        lines.add(event.header().session() + " order cancelled");
    }

    /** Ends with the available, reserved and held parts. */
    @Override
    public void onBalanceChanged(final BalanceChangedDecoder event) {
        lines.add(event.header().session() + " " + event.change() + " " + event.amount() + " to " + event.account()
            + ": " + event.available() + "/" + event.reserved() + "/" + event.held()
            + (event.duplicate() == 1 ? " duplicate" : ""));
    }

    @Override
    public void onWithdrawalUpdated(final WithdrawalUpdatedDecoder event) {
        lines.add(event.header().session() + " #" + event.terms().requestIdLow() + " " + event.state());
    }

    @Override
    public void onEntryApplied(final EntryAppliedDecoder event) {
        lines.add(event.result() + (event.repeated() == 1 ? " before" : ""));
    }

    @Override
    public void onChannelStatus(final ChannelStatusDecoder event) {
        lines.add(event.header().session() + " " + event.state() + " at " + event.lastEntry()
            + (event.continueAfter() == 0 ? "" : ", more after " + event.continueAfter()));
    }

    @Override
    public void onSafeReached(final SafeReachedDecoder event) {
        lines.add(event.header().session() + " safe");
    }

    @Override
    public void onTransferBooked(final TransferBookedDecoder event) {
        lines.add(event.repeated() == 1 ? "BOOKED before" : "BOOKED");
    }
}
