package io.everbook.examples;

import io.everbook.api.AdjustBalance;
import io.everbook.api.Balances;
import io.everbook.api.ChangeInstrumentRules;
import io.everbook.api.ChangeSession;
import io.everbook.api.DefineAccount;
import io.everbook.api.DefineInstrument;
import io.everbook.api.DefineParticipant;
import io.everbook.api.DefineSession;
import io.everbook.api.EventListener;
import io.everbook.api.MassCancel;
import io.everbook.api.NewOrder;
import io.everbook.api.RiskOrder;
import io.everbook.api.RiskPolicy;
import io.everbook.api.TradingSession;
import io.everbook.embedded.EmbeddedConfig;
import io.everbook.embedded.EmbeddedExchange;
import io.everbook.engine.EngineConfig;
import io.everbook.protocol.Reason;
import io.everbook.protocol.Side;

import java.nio.file.Path;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** An exchange for one future, bought and sold on margin. */
public final class MarginExchange {
    static final int USD = 1;
    static final int GOLD = 2;
    static final int FUTURE = 7;
    static final int ACCOUNTS = 64;

    private MarginExchange() {
    }

    /**
     * Requires initial margin for the largest position that an order and the account's other open orders could create.
     * An order that only closes a position needs no margin. Each position reserves maintenance margin, and a credit
     * limit caps the net quantity traded between any two accounts. The operator books profit and loss with
     * AdjustBalance.
     */
    public static final class Margin implements RiskPolicy {
        private final Balances balances;
        private final long initial;
        private final long maintenance;
        private final long credit;
        private final long[] positions = new long[ACCOUNTS];
        private final long[] boughtFrom = new long[ACCOUNTS * ACCOUNTS];

        /** Both margins are amounts of USD per quantity unit. The credit limit is in quantity units. */
        public Margin(Balances balances, long initial, long maintenance, long credit) {
            this.balances = balances;
            this.initial = initial;
            this.maintenance = maintenance;
            this.credit = credit;
        }

        /** Returns the position of an account, which is negative if the account is short. */
        public long position(int account) {
            return positions[account];
        }

        /** Returns whether the account's balance is below the maintenance margin of its position. */
        public boolean isUnderMargined(int account) {
            return balances.balance(account, USD) < Math.abs(positions[account]) * maintenance;
        }

        @Override
        public Reason judge(RiskOrder order) {
            if (order.account() >= positions.length) {
                return Reason.RISK_REFUSED;
            }
            long position = order.side() == Side.BUY ? positions[order.account()] : -positions[order.account()];
            long largest = position + order.openQuantity(order.side()) + order.quantity();
            return largest <= 0 || largest <= balances.balance(order.account(), USD) / initial
                ? Reason.NONE : Reason.RISK_REFUSED;
        }

        @Override
        public int reservedAsset(RiskOrder order) {
            return USD;
        }

        @Override
        public long reserve(RiskOrder order) {
            return 0;
        }

        @Override
        public boolean judgesTrades() {
            return true;
        }

        @Override
        public boolean mayTrade(RiskOrder trade) {
            return Math.abs(boughtFrom[pair(trade)] + bought(trade, trade.quantity())) <= credit;
        }

        private static int pair(RiskOrder trade) {
            return trade.account() * ACCOUNTS + trade.counterparty();
        }

        private static long bought(RiskOrder trade, long quantity) {
            return trade.side() == Side.BUY ? quantity : -quantity;
        }

        @Override
        public void settle(RiskOrder order, long price, long quantity) {
            boughtFrom[pair(order)] += bought(order, quantity);
            long before = Math.abs(positions[order.account()]);
            positions[order.account()] += bought(order, quantity);
            long after = Math.abs(positions[order.account()]);
            balances.reserve(order.account(), USD, (after - before) * maintenance);
        }

        @Override
        public void write(LongConsumer out) {
            out.accept(maintenance);
            for (long position : positions) {
                out.accept(position);
            }
            for (long bought : boughtFrom) {
                out.accept(bought);
            }
        }

        /** Restores the state from a snapshot, or takes it over from the previous policy when the margins change. */
        @Override
        public void read(LongSupplier in) {
            long change = maintenance - in.getAsLong();
            for (int account = 0; account < positions.length; account++) {
                positions[account] = in.getAsLong();
                balances.reserve(account, USD, Math.abs(positions[account]) * change);
            }
            for (int pair = 0; pair < boughtFrom.length; pair++) {
                boughtFrom[pair] = in.getAsLong();
            }
        }
    }

    /** Opens the exchange. The operator can double the margins with {@code new ChangePolicy().risk("DOUBLE")}. */
    public static EmbeddedExchange open(Path directory) {
        return EmbeddedExchange.open(EmbeddedConfig.builder().directory(directory).engine(EngineConfig.builder()
            .risk("SINGLE", balances -> new Margin(balances, 10, 8, 200))
            .laterRisk("DOUBLE", balances -> new Margin(balances, 20, 16, 200)).conclude()).conclude());
    }

    /** Defines the future, and for each id a participant, a session and a funded account. */
    public static void define(EmbeddedExchange exchange, int... sessions) {
        TradingSession operator = exchange.logon(1, new EventListener() { });
        operator.submit(new DefineInstrument().instrument(FUTURE).tickSize(1).lotSize(1));
        operator.submit(new ChangeInstrumentRules().instrument(FUTURE).assets(GOLD, USD));
        for (int id : sessions) {
            operator.submit(new DefineParticipant().participant(id));
            operator.submit(new DefineSession().newSession(id).participant(id));
            operator.submit(new DefineAccount().account(id).participant(id));
            operator.submit(new ChangeSession().targetSession(id).account(id));
            operator.submit(new AdjustBalance().account(id).asset(USD).deposit(1_000));
        }
    }

    /** If the account is under-margined, takes over its session, cancels its orders and closes its position. */
    public static void liquidate(EmbeddedExchange exchange, int account) {
        Margin margin = (Margin) exchange.riskPolicy();
        if (margin.isUnderMargined(account)) {
            TradingSession session = exchange.logon(account, new EventListener() { });
            session.submit(new MassCancel());
            long position = margin.position(account);
            session.submit(new NewOrder().instrument(FUTURE).clientOrderId(-1, exchange.sequence()).market()
                .side(position > 0 ? Side.SELL : Side.BUY).quantity(Math.abs(position)));
        }
    }
}
