package io.everbook.perpetuals.margin;

import io.everbook.api.extension.Listing;
import io.everbook.api.extension.OrderView;
import io.everbook.api.extension.Table;
import io.everbook.perpetuals.math.Exact;
import io.everbook.perpetuals.state.Holdings;
import io.everbook.perpetuals.state.Market;
import io.everbook.perpetuals.state.Store;
import io.everbook.perpetuals.state.TableId;
import io.everbook.perpetuals.state.Timer;
import io.everbook.protocol.Side;

import static io.everbook.perpetuals.math.Exact.MILLION;

/** Tracks the part of an isolated wallet that does not belong to the position, and returns it (MGN-9). */
final class OrderMargins {
    private static final long RETRY_MS = 1_000;

    private static final int AMOUNT = 0;
    /** The highest taker rate of the holding's orders, so that enough is left for their fees. */
    private static final int FEE_RATE = 1;

    private final Exact exact = new Exact();
    private final Store store;
    private final Holdings holdings;
    private final Table table;
    private final Unit unit;

    OrderMargins(final Store store) {
        this.store = store;
        holdings = store.holdings();
        table = TableId.ORDER_MARGINS.open(store.host(), FEE_RATE + 1);
        unit = new Unit(store);
    }

    /** Records an admitted order, and the money that it has drawn from the cross unit. */
    void onOrder(final Market market, final int holding, final OrderView order, final long drawn) {
        if (applies(market, holding)) {
            final int row = table.findOrAdd(holding);
            final long rate = order.fee() <= 0 || order.value() == 0 ? 0
                : exact.ceil(order.fee(), MILLION, order.value());
            final boolean isFirst = Margins.openLots(market, order.account(), Side.BUY) == 0
                && Margins.openLots(market, order.account(), Side.SELL) == 0;
            table.set(row, FEE_RATE, isFirst ? rate : Math.max(table.get(row, FEE_RATE), rate));
            table.set(row, AMOUNT, Math.max(0, Math.min(Exact.sum(amount(holding), drawn), holdings.wallet(holding))));
        }
    }

    /** Records that some of the wallet has left, which is order margin first. */
    void deduct(final int holding, final long amount) {
        if (amount(holding) > 0) {
            table.set(table.find(holding), AMOUNT, Math.max(0, amount(holding) - amount));
        }
    }

    /** Frees the wallet's share of the lots that a customer's fill has closed, together with their profit. */
    void onClosed(final Market market, final int holding, final long wallet, final long size, final long closed) {
        if (closed != 0 && applies(market, holding)) {
            final long own = Math.max(0, wallet - amount(holding));
            final long kept = exact.ceil(own, Math.abs(size - closed), Math.abs(size));
            table.set(table.findOrAdd(holding), AMOUNT, Math.max(0, holdings.wallet(holding) - kept));
            Timer.RELEASE.setNow(store.host(), holding);
        }
    }

    /** Gives the position the margin, the fee and the loss against the mark of the signed lots that a fill opened. */
    void onOpened(final Market market, final int holding, final long price, final long lots) {
        if (lots != 0 && amount(holding) > 0) {
            final long value = market.value(Math.max(price, market.mark()), Math.abs(lots));
            final long used = Exact.ceilDiv(value, holdings.leverage(holding)) + fee(holding, value)
                + Math.max(0, market.value(price - market.mark(), lots));
            final long spare = unit.load(holdings.account(holding), market, holding).equity() - unit.positionMargin();
            deduct(holding, Math.max(used, amount(holding) - spare));
        }
    }

    /** Returns to the cross unit what the remaining orders do not need, as long as the unit stays safe. */
    void release(final int holding) {
        if (amount(holding) == 0) {
            return;
        }
        final Market market = holdings.market(holding);
        // A paused market order is not in the sums of open orders.
        if (market.listing().isBusy() || !market.isPriced()) {
            Timer.RELEASE.setMs(store.host(), holding, store.nowMs() + RETRY_MS);
            return;
        }
        final long released = Math.min(amount(holding), spare(market, holding));
        if (released > 0) {
            deduct(holding, released);
            store.wallets().addMargin(market, holding, -released);
            store.events().marginMoved(market, holding);
        }
    }

    /** Forgets a holding that has neither position nor order. */
    void remove(final int holding) {
        final int row = row(holding);
        if (row != Table.NONE) {
            table.remove(row);
        }
    }

    /** Unrealised profit does not count for orders, because it may be gone when the price reaches them. */
    private long spare(final Market market, final int holding) {
        final int account = holdings.account(holding);
        final Listing listing = market.listing();
        final long cash = unit.load(account, market, holding).wallet() - unit.fundingOwed();
        final long bids = listing.openValue(account, Side.BUY);
        final long offers = listing.openValue(account, Side.SELL);
        if (bids == 0 && offers == 0) {
            return Math.min(cash, unit.equity() - unit.maintenance());
        }
        final long loss = Math.max(0, Math.max(bids - Margins.atMark(market, account, Side.BUY),
            Margins.atMark(market, account, Side.SELL) - offers));
        final long needed = Exact.sum(Exact.sum(unit.initialMargin(), loss), fee(holding, Math.max(bids, offers)));
        return Exact.sum(Math.min(cash, unit.equity()), -needed);
    }

    private long fee(final int holding, final long value) {
        return exact.ceil(value, table.get(row(holding), FEE_RATE), MILLION);
    }

    private long amount(final int holding) {
        return table.get(row(holding), AMOUNT);
    }

    private int row(final int holding) {
        return table.size() == 0 ? Table.NONE : table.find(holding);
    }

    private boolean applies(final Market market, final int holding) {
        return holdings.isIsolated(holding) && market.hasSafeguards();
    }
}
