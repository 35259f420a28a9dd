// The requests and expected responses for the libraries that mirror Binance's API. methods.txt names their methods.
// Another trader bids 5 at 90 and offers 7 at 120. Each run trades at a price of its own and leaves no order.
import { readFileSync } from 'node:fs';
import { between, last, place, recent, recvWindow, some, symbol } from './support.mjs';

const [columns, ...rows] = readFileSync(new URL('methods.txt', import.meta.url), 'utf8').trim().split('\n')
    .map(line => line.split(/ +/));
let lastPrice = 99;

export const nextPrice = () => ++lastPrice;

/** `shapes` converts the results that a library has reshaped back into Binance's form. */
export async function run(tally, { column, client, prefix = '', unwrap, shapes = {}, needsTimestamp }) {
    const methodOf = request => rows.find(row => row[0] === request)[columns.indexOf(column)];
    const by = check => async (request, params, expected) => {
        const method = methodOf(request);
        if (method !== '-' && (column !== 'request' || method in client)) {
            const call = async () => client[method](structuredClone(params)).then(unwrap).then(shapes[request]);
            return tally[check](prefix + method, call, expected);
        }
    };
    const open = by('check');
    const signed = (request, params, expected) =>
        open(request, { ...params, recvWindow, ...needsTimestamp && { timestamp: Date.now() } }, expected);
    const price = nextPrice();
    await market(open, price, await orders(signed, price));
    await lists(signed);
    await account(signed);
    await listenKeys(open, listenKey => column === 'binance' ? listenKey : { listenKey });
    await leftOut(by('checkLeftOut'));
}

const limit = (side, price, quantity) => ({ symbol, side, type: 'LIMIT', timeInForce: 'GTC', price, quantity });

async function orders(ask, price) {
    await ask('orderTest', { ...limit('BUY', price, 3), computeCommissionRates: true },
        { standardCommissionForOrder: { maker: 0, taker: 0 } });
    await place(3, 'SELL', price, 1);
    const { orderId, fills, transactTime } = await ask('orderPlace', { ...limit('BUY', price, 3), strategyId: 7 },
        { status: 'PARTIALLY_FILLED', cummulativeQuoteQty: price, fills: [{ price, qty: 1 }] });
    const tradeId = fills?.[0].tradeId;
    await ask('orderStatus', { symbol, orderId }, { orderId, price, origQty: 3, executedQty: 1, strategyId: 7 });
    await ask('openOrdersStatus', { symbol }, [{ orderId, side: 'BUY' }]);
    await ask('accountStatus', { omitZeroBalances: true },
        { canTrade: true, commissionRates: { taker: 0 }, balances: some({ asset: 'USDT', locked: 2 * price }) });
    await ask('coins', {}, some({ coin: 'USDT', locked: 2 * price }));
    const amend = await ask('orderAmendKeepPriority', { symbol, orderId, newQty: 2 }, { amendedOrder: { qty: 2 } });
    await ask('orderAmendments', { symbol, orderId }, [{ executionId: amend?.executionId, origQty: 3, newQty: 2 }]);

    const own = await ask('orderPlace', { ...limit('SELL', price, 4), selfTradePreventionMode: 'EXPIRE_TAKER' },
        { status: 'EXPIRED_IN_MATCH' });
    await ask('myPreventedMatches', { symbol, orderId: own.orderId },
        [{ takerOrderId: own.orderId, makerOrderId: orderId, price, takerPreventedQuantity: 4 }]);
    const { newOrderResponse } = await ask('orderCancelReplace',
        { ...limit('BUY', 80, 1), cancelOrderId: orderId, cancelReplaceMode: 'STOP_ON_FAILURE' },
        { cancelResponse: { orderId, status: 'CANCELED' }, newOrderResponse: { price: 80, status: 'NEW' } });
    await ask('orderCancel', { symbol, origClientOrderId: newOrderResponse?.clientOrderId },
        { price: 80, status: 'CANCELED' });
    await ask('allOrders', { symbol, startTime: transactTime }, some({ orderId, status: 'CANCELED', executedQty: 1 }));
    await ask('myTrades', { symbol, orderId }, [{ id: tradeId, price, qty: 1, isBuyer: true, isMaker: false }]);
    return tradeId;
}

async function market(ask, price, id) {
    await ask('ping', undefined, {});
    await ask('time', undefined, { serverTime: recent });
    await ask('systemStatus', undefined, { status: 0 });
    await ask('exchangeInfo', { symbol }, { symbols: [{ symbol, filters: some({ tickSize: 0.01 }) }] });
    await ask('executionRules', { symbol }, { symbolRules: [{ symbol }] });
    await ask('depth', { symbol, limit: 5 }, { bids: [[90, 5]], asks: [[120, 7]] });
    await ask('tradesRecent', { symbol, limit: 1 }, [{ id, price, qty: 1, isBuyerMaker: false }]);
    await ask('tradesHistorical', { symbol, fromId: id }, [{ id, price, qty: 1 }]);
    await ask('tradesAggregate', { symbol, fromId: id }, [{ a: id, p: price, q: 1 }]);
    await ask('klines', { symbol, interval: '1m' }, last({ 0: recent, 4: price }));
    await ask('uiKlines', { symbol, interval: '1h', timeZone: '5:30' }, last({ 4: price }));
    await ask('avgPrice', { symbol }, { mins: 5, price: between(100, price) });
    await ask('referencePrice', { symbol }, { symbol, referencePrice: between(100, price) });
    await ask('referencePriceCalculation', { symbol }, { symbol, calculationType: Boolean });
    const statistics = { symbol, openPrice: 100, lastPrice: price, priceChangePercent: price - 100, lastId: id };
    await ask('ticker24hr', { symbol }, { ...statistics, bidPrice: 90, lastQty: 1 });
    await ask('ticker', { symbols: [symbol], windowSize: '2h' }, [statistics]);
    // It is noon in this time zone, so the day cannot end during the run.
    await ask('tickerTradingDay', { symbol, timeZone: `${12 - new Date().getUTCHours()}` }, statistics);
    await ask('tickerPrice', { symbol }, { price });
    await ask('tickerBook', { symbol }, { bidPrice: 90, bidQty: 5, askPrice: 120, askQty: 7 });
}

async function lists(ask) {
    const exit = [{ type: 'LIMIT_MAKER', price: 130, origQty: 2 }, { type: 'STOP_LOSS', stopPrice: 70, origQty: 2 }];
    const sell = { symbol, side: 'SELL', quantity: 2 };
    const { orderListId, listClientOrderId } = await ask('orderListPlace',
        { ...sell, price: 130, stopPrice: 70, stopLimitPrice: 69, stopLimitTimeInForce: 'GTC' },
        { contingencyType: 'OCO', orderReports: [exit[0], { type: 'STOP_LOSS_LIMIT', stopPrice: 70, price: 69 }] });
    await ask('orderListStatus', { orderListId }, { listClientOrderId, listOrderStatus: 'EXECUTING' });
    await ask('openOrderListsStatus', {}, [{ orderListId }]);
    await ask('orderListCancel', { symbol, orderListId },
        { orderReports: [{ status: 'CANCELED' }, { status: 'CANCELED' }] });
    await ask('allOrderLists', {}, some({ listClientOrderId, listOrderStatus: 'ALL_DONE', orders: [{}, {}] }));

    await ask('orderListPlaceOco',
        { ...sell, aboveType: 'LIMIT_MAKER', abovePrice: 130, belowType: 'STOP_LOSS', belowStopPrice: 70 },
        { orderReports: exit });
    const working = { symbol, workingType: 'LIMIT', workingSide: 'BUY', workingPrice: 80, workingQuantity: 2,
        workingTimeInForce: 'GTC', pendingSide: 'SELL' };
    const one = { ...working, pendingType: 'LIMIT_MAKER', pendingPrice: 130 };
    const two = { ...working, pendingAboveType: 'LIMIT_MAKER', pendingAbovePrice: 130, pendingBelowType: 'STOP_LOSS',
        pendingBelowStopPrice: 70 };
    const reports = [{ price: 80, status: 'NEW' }, ...exit.map(leg => ({ ...leg, status: 'PENDING_NEW' }))];
    await ask('orderListPlaceOto', { ...one, pendingQuantity: 2 }, { orderReports: reports.slice(0, 2) });
    await ask('orderListPlaceOpo', one, { orderReports: reports.slice(0, 2) });
    await ask('orderListPlaceOtoco', { ...two, pendingQuantity: 2 }, { orderReports: reports });
    await ask('orderListPlaceOpoco', two, { orderReports: reports });
    const { orderId } = await ask('orderPlace', limit('BUY', 80, 1), { status: 'NEW' });
    await ask('openOrdersCancelAll', { symbol }, some({ orderId, status: 'CANCELED' }));
    await ask('openOrdersStatus', {}, []);
}

async function account(ask) {
    await ask('accountCommission', { symbol }, { symbol, standardCommission: { maker: 0, taker: 0 } });
    await ask('accountRateLimitsOrders', {}, [{ rateLimitType: 'ORDERS', limit: 1000, count: between(0, 1000) }]);
    await ask('myFilters', { symbol }, { symbolFilters: some({ filterType: 'LOT_SIZE', stepSize: 0.00001 }) });
    await ask('tradeFee', { symbol }, [{ symbol, makerCommission: 0 }]);
    await ask('assetDetail', {}, { BTC: { withdrawStatus: false } });
    await ask('keyRights', {}, { enableSpotAndMarginTrading: true, enableWithdrawals: false });
}

async function leftOut(refused) {
    await refused('sorOrderPlace', limit('BUY', 80, 1), /does not route/);
    await refused('sorOrderTest', limit('BUY', 80, 1), /does not route/);
    await refused('myAllocations', { symbol }, /does not route/);
    await refused('blockTradesHistorical', { symbol, fromId: 1 }, /no block trades/);
}

async function listenKeys(ask, argument) {
    const { listenKey } = await ask('listenKeyStart', undefined, { listenKey: key => key.length > 60 }) ?? {};
    await ask('listenKeyPing', argument(listenKey), {});
    await ask('listenKeyStop', argument(listenKey), {});
}

/** The events that the streams must show while one coin is traded repeatedly at a price. */
export const events = price => ({
    trade: { e: 'trade', s: symbol, p: price, q: 1 },
    aggTrade: { e: 'aggTrade', s: symbol, p: price, q: 1 },
    kline: { e: 'kline', k: { i: '1m', c: price } },
    miniTicker: { e: '24hrMiniTicker', o: 100, c: price },
    ticker: { e: '24hrTicker', o: 100, c: price, a: 120 },
    windowTicker: { e: '1hTicker', o: 100, c: price },
    bookTicker: { s: symbol, b: price, B: 1, a: 120, A: 7 },
    levels: { asks: [[120, 7]] },
    depth: { e: 'depthUpdate', b: some({ 0: price }) },
    fill: { e: 'executionReport', X: 'FILLED', L: price },
});
