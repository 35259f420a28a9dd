package io.everbook.jmh.pipeline;

import exchange.core2.core.ExchangeApi;
import exchange.core2.core.common.BalanceAdjustmentType;
import exchange.core2.core.common.CoreSymbolSpecification;
import exchange.core2.core.common.MatcherEventType;
import exchange.core2.core.common.MatcherTradeEvent;
import exchange.core2.core.common.OrderAction;
import exchange.core2.core.common.OrderType;
import exchange.core2.core.common.SymbolType;
import exchange.core2.core.common.api.binary.BatchAddSymbolsCommand;
import exchange.core2.core.common.cmd.CommandResultCode;
import exchange.core2.core.common.cmd.OrderCommand;
import exchange.core2.core.common.cmd.OrderCommandType;

/**
 * Sends commands to exchange-core and reads its results in the cheapest way that its API offers: without command
 * objects, futures or event objects. A subclass runs the stages.
 */
abstract class PeerPipeline implements Pipeline {
    private ExchangeApi api;

    /** Sends the commands that list the instrument and fund the accounts. */
    final void openMarket(final ExchangeApi started) {
        api = started;
        api.submitBinaryDataAsync(new BatchAddSymbolsCommand(CoreSymbolSpecification.builder()
            .symbolId(INSTRUMENT).type(SymbolType.CURRENCY_EXCHANGE_PAIR).baseCurrency(BASE_ASSET)
            .quoteCurrency(QUOTE_ASSET).baseScaleK(1).quoteScaleK(2).makerFee(1).takerFee(2).build()));
        for (int account = 1; account <= ACCOUNTS; account++) {
            api.createUser(0, 0, 0, account);
            api.balanceAdjustment(0, 0, 0, account, 1, BASE_ASSET, FUNDS, BalanceAdjustmentType.ADJUSTMENT);
            api.balanceAdjustment(0, 0, 0, account, 2, QUOTE_ASSET, FUNDS, BalanceAdjustmentType.ADJUSTMENT);
        }
    }

    /** Is called after each command of the flow. */
    abstract void onSent();

    @Override
    public final void enter(
        final long id, final boolean buys, final long price, final long quantity, final boolean immediate) {
        api.placeNewOrder(0, 0, System.currentTimeMillis(), id, 0, price, price, quantity,
            buys ? OrderAction.BID : OrderAction.ASK, immediate ? OrderType.IOC : OrderType.GTC,
            INSTRUMENT, Pipeline.account(id));
        onSent();
    }

    @Override
    public final void cancel(final long id) {
        api.cancelOrder(0, 0, System.currentTimeMillis(), id, INSTRUMENT, Pipeline.account(id));
        onSent();
    }

    @Override
    public final void reduce(final long id, final long reduction, final long total) {
        api.reduceOrder(0, 0, System.currentTimeMillis(), reduction, id, INSTRUMENT, Pipeline.account(id));
        onSent();
    }

    /** Reports the result of a command, if it belongs to the flow. */
    static void report(final OrderCommand result, final Responses responses) {
        if (result.command == OrderCommandType.PLACE_ORDER || result.command == OrderCommandType.CANCEL_ORDER
            || result.command == OrderCommandType.REDUCE_ORDER) {
            if (result.resultCode != CommandResultCode.SUCCESS) {
                responses.tally().rejected();
            }
            for (MatcherTradeEvent event = result.matcherEvent; event != null; event = event.nextEvent) {
                if (event.eventType == MatcherEventType.TRADE) {
                    responses.tally().traded(event.price, event.size, event.matchedOrderId, result.orderId);
                }
            }
            responses.complete();
        }
    }
}
