package io.everbook.api;

import io.everbook.protocol.InstrumentState;
import io.everbook.protocol.OrderType;
import io.everbook.protocol.Side;
import io.everbook.protocol.TimeInForce;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Reads the current state of an exchange. Any thread may call these methods, and none of them blocks.
 *
 * <p>A result is an immutable copy. It includes every command whose future this object had completed before the call.
 * The engine reads up to 100 entries at a time, between two commands, so a longer list is not from a single moment: it
 * has each entry that existed throughout exactly once. Prices, quantities and amounts are in units, which a
 * {@link DecimalStep} converts.
 *
 * <p>A future fails with an {@link EverbookException} if its argument is unknown or outside the caller's rights, or if
 * the exchange does not respond in time.
 */
public interface Queries {
    /** The value of a price that an order does not have. */
    long NO_PRICE = Long.MIN_VALUE;
    /** The most levels of one side that {@link #depth} returns. */
    int MAX_DEPTH = 200;

    /**
     * {@return the instrument with a symbol}
     *
     * @param symbol a symbol such as {@code BTC/USDT}, or the id in decimal digits.
     */
    CompletableFuture<Instrument> instrument(String symbol);

    /** {@return all instruments, in the order in which they were defined} */
    CompletableFuture<List<Instrument>> instruments();

    /**
     * Reads the public order book, which leaves out hidden orders and all of an iceberg but its peak. If the requested
     * levels of a side hold more than 32,768 orders, the quantities beyond those can be understated.
     *
     * @param instrument the instrument's id.
     * @param levels the number of levels of each side, from 1 to {@value #MAX_DEPTH}.
     * @return the best levels.
     */
    CompletableFuture<Depth> depth(int instrument, int levels);

    /**
     * {@return an account's balances}
     *
     * @param account the account's id, or one of the internal accounts that {@link Balances} names.
     */
    CompletableFuture<List<Balance>> balances(int account);

    /**
     * {@return an account's open orders, including stops that have not been triggered, by ascending order id}
     *
     * @param account the account's id.
     */
    CompletableFuture<List<Order>> orders(int account);

    /**
     * {@return an order, or nothing if it is not open}
     *
     * @param orderId the id from the order's {@link CommandOutcome}.
     */
    CompletableFuture<Optional<Order>> order(long orderId);

    /**
     * An instrument.
     *
     * @param id the id that commands use.
     * @param symbol the symbol, or the id in decimal digits if it has none.
     * @param state the trading state.
     * @param priceStep the tick size, which parses and formats prices.
     * @param quantityStep the lot size, which parses and formats quantities.
     * @param baseAsset the id of the asset that is traded.
     * @param quoteAsset the id of the asset in which it is paid.
     */
    record Instrument(
        int id, String symbol, InstrumentState state, DecimalStep priceStep, DecimalStep quantityStep, int baseAsset,
        int quoteAsset) {
    }

    /**
     * The displayed part of an order book at one moment.
     *
     * @param bids the bids, highest first.
     * @param asks the offers, lowest first.
     */
    record Depth(List<Level> bids, List<Level> asks) {
    }

    /**
     * A price level.
     *
     * @param price the price.
     * @param quantity the displayed quantity.
     */
    record Level(long price, long quantity) {
    }

    /**
     * An account's balance of one asset.
     *
     * @param asset the asset's id.
     * @param name the asset's name, or the id in decimal digits if it has none.
     * @param step the asset's smallest amount, which formats amounts.
     * @param total the whole balance.
     * @param available the part that is neither reserved for orders nor held for withdrawals.
     */
    record Balance(int asset, String name, DecimalStep step, long total, long available) {
    }

    /**
     * An open order.
     *
     * @param orderId the exchange's id.
     * @param clientOrderId the owner's id, which {@link ClientOrderId#text(UUID)} formats.
     * @param session the session that owns the order.
     * @param account the account, or 0 if the order has none.
     * @param instrument the instrument's id.
     * @param side the side.
     * @param type the order type.
     * @param timeInForce the time in force.
     * @param price the limit, or {@link #NO_PRICE}.
     * @param stopPrice the price at which the order will be triggered, or {@link #NO_PRICE}.
     * @param quantity the total quantity.
     * @param leavesQuantity the quantity that is still open.
     */
    record Order(
        long orderId, UUID clientOrderId, int session, int account, int instrument, Side side, OrderType type,
        TimeInForce timeInForce, long price, long stopPrice, long quantity, long leavesQuantity) {
    }
}
