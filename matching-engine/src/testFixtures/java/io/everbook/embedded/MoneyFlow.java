package io.everbook.embedded;

import io.everbook.api.Bytes32;
import io.everbook.api.CancelWithdrawal;
import io.everbook.api.ChangeSession;
import io.everbook.api.ClaimWithdrawal;
import io.everbook.api.Command;
import io.everbook.api.CommandOutcome;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineAsset;
import io.everbook.api.DefineChannel;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.Deposit;
import io.everbook.api.QueryChannel;
import io.everbook.api.RequestWithdrawal;
import io.everbook.api.ReverseDeposit;
import io.everbook.api.SettleWithdrawal;
import io.everbook.api.Transfer;
import io.everbook.api.Withdrawal;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Makes every kind of balance change on an embedded exchange at logic version 7. The firm has an account that two
 * sessions share, and a savings account without a session. Nothing waits for the safe mark.
 */
public final class MoneyFlow {
    /** The participant. */
    public static final int FIRM = 7;
    /** Its session that may only trade. */
    public static final int TRADER = 70;
    /** Its session that may also withdraw. */
    public static final int TREASURER = 71;
    /** The wallet service's session. */
    public static final int WALLET = 90;
    /** The default account of the firm's sessions. */
    public static final int ACCOUNT = 700;
    /** The account without a session. */
    public static final int SAVINGS = 701;
    /** The asset, which is USDT in the gateway's sandbox. */
    public static final int ASSET = 3;

    private final List<CommandOutcome> outcomes = new ArrayList<>();
    private final Submitter wallet;
    private final Submitter treasurer;

    /**
     * Defines the firm and a channel. The asset must exist.
     *
     * @param exchange the exchange.
     * @param operator submits a command and waits for its outcome.
     */
    public MoneyFlow(final EmbeddedExchange exchange, final Consumer<Command<?>> operator) {
        List.of(new DefineParticipant().participant(FIRM),
            new DefineAccount().account(ACCOUNT).participant(FIRM),
            new DefineAccount().account(SAVINGS).participant(FIRM),
            new DefineSession().newSession(TRADER).participant(FIRM),
            new DefineSession().newSession(TREASURER).participant(FIRM).withdraw(true),
            new ChangeSession().targetSession(TRADER).account(ACCOUNT),
            new ChangeSession().targetSession(TREASURER).account(ACCOUNT),
            new DefineSession().newSession(WALLET).participant(1).trader(false).custody(true),
            new DefineChannel().channel(1).custodySession(WALLET)).forEach(operator);
        wallet = exchange.submitter(WALLET);
        treasurer = exchange.submitter(TREASURER);
    }

    /**
     * Defines the asset on a new exchange, and plays the flow.
     *
     * @param exchange the exchange.
     * @return the outcomes of {@link #play}.
     */
    public static List<CommandOutcome> playOnNew(final EmbeddedExchange exchange) {
        final Submitter operator = exchange.submitter(1);
        operator.submit(new DefineAsset().asset(ASSET).decimals(6));
        return new MoneyFlow(exchange, command -> operator.submit(command).join()).play();
    }

    /** {@return the outcomes of the flow's commands, of which two are rejected} */
    public List<CommandOutcome> play() {
        send(wallet, new QueryChannel().channel(1));
        send(wallet, deposit(1, ACCOUNT, 1_000));
        send(treasurer, new RequestWithdrawal().terms(terms(1, 5_000)));
        send(treasurer, new RequestWithdrawal().terms(terms(2, 50)));
        send(treasurer, new RequestWithdrawal().terms(terms(2, 51)));
        send(treasurer, new CancelWithdrawal().account(ACCOUNT).requestId(new UUID(0, 2)));
        send(treasurer, new RequestWithdrawal().terms(terms(3, 300)));
        send(wallet, new ClaimWithdrawal().entry(2).terms(terms(3, 300)));
        send(wallet, new SettleWithdrawal().channel(1).entry(3).claim(2).paid(true));
        send(treasurer,
            new Transfer().requestId(new UUID(0, 4)).fromAccount(ACCOUNT).toAccount(SAVINGS).asset(ASSET).amount(98));
        send(wallet, deposit(4, 999, 9));
        send(wallet, new ReverseDeposit().channel(1).entry(5).deposit(1).account(ACCOUNT).asset(ASSET).amount(100));
        return outcomes;
    }

    private static Deposit deposit(final long entry, final int account, final long amount) {
        return new Deposit().channel(1).entry(entry).account(account).asset(ASSET).amount(amount)
            .reference(Bytes32.parse("tx-" + entry));
    }

    private static Withdrawal terms(final long id, final long amount) {
        return new Withdrawal(new UUID(0, id), ACCOUNT, ASSET, amount, 2, 1, Bytes32.parse("bank-7"));
    }

    private void send(final Submitter session, final Command<?> command) {
        outcomes.add(session.submit(command).join());
    }
}
