package io.everbook.gateway.state;

import io.everbook.protocol.EndReason;
import io.everbook.protocol.OrderType;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;

/**
 * An order at one moment. Its quantities are the engine's, which include busted trades.
 *
 * @param notional the sum of price times quantity of its trades, in decimal units.
 * @param ended    why its remainder was cancelled; null while it is live, and if it has filled.
 */
public record Order(
    long id, int session, Symbol symbol, OrderTerms terms, long leaves, long executed, BigDecimal notional,
    Stage stage, EndReason ended, long enteredNs, long changedNs, Busts busts) {

    private static final int EXTRA_PLACES = 6;

    Order(
        final long id, final int session, final Symbol symbol, final OrderTerms terms, final Stage stage,
        final long timeNs) {
        this(id, session, symbol, terms, terms.quantity(), 0, BigDecimal.ZERO, stage, null, timeNs, timeNs, Busts.NONE);
    }

    /** Whether an order is in the market, or what it waits for. */
    public enum Stage {
        PENDING_LEG, AWAITING_TRIGGER, WORKING;

        static Stage of(final OrderType type) {
            return type == OrderType.MARKET || type == OrderType.LIMIT || type == OrderType.PEGGED
                ? WORKING : AWAITING_TRIGGER;
        }
    }

    /**
     * The totals of an order's busted trades.
     *
     * @param whileLive the part of the quantity that was busted before the order ended.
     */
    public record Busts(long quantity, BigDecimal notional, long whileLive) {
        static final Busts NONE = new Busts(0, BigDecimal.ZERO, 0);
    }

    /** {@return who has caused it} */
    public Origin origin() {
        return terms.instructions().origin();
    }

    /** Whether an extension has entered it. */
    public boolean isRequested() {
        return origin() != Origin.CUSTOMER;
    }

    /** {@return its client id in the futures API, where programs recognise a forced order by a prefix} */
    public String futuresName() {
        return switch (origin()) {
            case LIQUIDATION -> "autoclose-" + id;
            case DELEVERAGING -> "adl_autoclose-" + id;
            case SETTLEMENT -> "settlement_autoclose-" + id;
            case CUSTOMER, EXTENSION -> terms.name();
        };
    }

    /** Whether it can still trade. */
    public boolean isLive() {
        return leaves > 0;
    }

    /** False while it waits for its stop price, or for another order of its list. */
    public boolean isWorking() {
        return stage == Stage.WORKING;
    }

    /** Whether it waits for the first order of its list to fill. */
    public boolean isPendingLeg() {
        return stage == Stage.PENDING_LEG;
    }

    /** {@return the executed quantity without busted trades} */
    public long netExecuted() {
        return executed - busts.quantity();
    }

    /** {@return the mean price without busted trades, to six places more than prices have; 0 without a trade} */
    public BigDecimal averagePrice() {
        if (netExecuted() == 0) {
            return BigDecimal.ZERO;
        }
        final BigDecimal net = busts == Busts.NONE ? notional : notional.subtract(busts.notional());
        // Most orders trade at their limit, and a division costs much more than this test.
        final boolean isAtLimit =
            terms.price() != OrderTerms.NONE && net.equals(symbol.notional(terms.price(), netExecuted()));
        return (isAtLimit ? symbol.price().of(terms.price()) : net.divide(symbol.quantity().of(netExecuted()),
            symbol.price().places() + EXTRA_PLACES, RoundingMode.HALF_EVEN)).stripTrailingZeros();
    }

    Order with(final OrderTerms newTerms, final long newLeaves, final Stage newStage, final long timeNs) {
        return new Order(
            id, session, symbol, newTerms, newLeaves, executed, notional, newStage, ended, enteredNs, timeNs, busts);
    }

    Order traded(final long newLeaves, final long newExecuted, final BigDecimal more, final long timeNs) {
        return new Order(id, session, symbol, terms, newLeaves, newExecuted, notional.add(more), stage, ended,
            enteredNs, timeNs, busts);
    }

    Order busted(final long price, final long quantity, final long timeNs) {
        return new Order(id, session, symbol, terms, leaves, executed, notional, stage, ended, enteredNs, timeNs,
            new Busts(busts.quantity() + quantity, busts.notional().add(symbol.notional(price, quantity)),
                busts.whileLive() + (isLive() ? quantity : 0)));
    }

    Order end(final EndReason reason, final long timeNs) {
        return new Order(id, session, symbol, terms, 0, executed, notional, stage, reason, enteredNs, timeNs, busts);
    }

    Order withNamesOf(final Symbol current) {
        return current == null || !current.isNamed() ? this : new Order(id, session, symbol.withNamesOf(current), terms,
            leaves, executed, notional, stage, ended, enteredNs, changedNs, busts);
    }

    /** Marks and names the order if an extension has requested it. The record's memo is then somebody else's. */
    Order withOrigin(final int holder) {
        final Origin origin = Origin.of(session, terms.clientId());
        if (origin == Origin.CUSTOMER) {
            return this;
        }
        return with(terms.renamed(origin.name().toLowerCase(Locale.ROOT) + '-' + id, terms.clientId(), "")
            .entered(terms.instructions().requested(origin, holder), 0), leaves, stage, changedNs);
    }

    Order inSession(final int other) {
        return new Order(
            id, other, symbol, terms, leaves, executed, notional, stage, ended, enteredNs, changedNs, busts);
    }
}
