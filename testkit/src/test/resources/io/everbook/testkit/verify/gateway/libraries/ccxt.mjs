import { apiKey, http, last, place, recent, recvWindow, secret, some, timeout } from './support.mjs';
import ccxt from 'ccxt';
import { nextPrice } from './scenario.mjs';

const pair = 'BTC/USDT';
const exchange = await connect();

async function connect() {
    const client = new ccxt.pro.binance({ apiKey, secret, timeout, enableRateLimit: false, options: { recvWindow } });
    client.urls.api = JSON.parse(
        JSON.stringify(client.urls.api).replace(/(http|ws)s:\/\/[^/"]+/g, `$1://${new URL(http).host}`));
    client.urls.api.ws.spot += '/stream';
    await client.loadHttpProxyAgent();
    return client;
}

export async function requests(tally) {
    const ask = (name, args, expected) => tally.check(name, () => exchange[name](...args), expected);
    const price = nextPrice();
    await ask('loadMarkets', [], { [pair]: { active: true, precision: { price: 0.01, amount: 0.00001 } } });
    await orders(ask, price, '');
    await orders(ask, price, 'Ws');
    await orderTypes(ask, price);
    await queries(ask, price);
}

async function orders(ask, price, suffix) {
    await place(3, 'SELL', price, 1);
    const { id, timestamp } = await ask(`createOrder${suffix}`, [pair, 'limit', 'buy', 3, price],
        { status: 'open', filled: 1, cost: price });
    await ask(`fetchOrder${suffix}`, [id, pair], { id, remaining: 2 });
    await ask(`fetchOpenOrders${suffix}`, [pair], [{ id, price }]);
    // fetchBalanceWs parses the response as a futures account, so spot balances appear only in its raw part.
    await ask(`fetchBalance${suffix}`, [],
        suffix ? { info: { balances: some({ asset: 'USDT', locked: 2 * price }) } } : { USDT: { used: 2 * price } });
    const edited = await ask(`editOrder${suffix}`, [id, pair, 'limit', 'buy', 1, 80], { price: 80, status: 'open' });
    await ask(`cancelOrder${suffix}`, [edited.id, pair], { status: 'canceled' });
    await ask(`fetchOrders${suffix}`, [pair, timestamp], some({ id, status: 'canceled', filled: 1 }));
    await ask(`fetchMyTrades${suffix}`, [pair, timestamp], last({ order: id, price, takerOrMaker: 'taker' }));
    await ask('fetchOrderTrades', [id, pair], [{ order: id, amount: 1 }]);
    await ask(`fetchTrades${suffix}`, [pair, timestamp], last({ price, amount: 1, side: 'buy' }));
    await ask(`fetchOHLCV${suffix}`, [pair, '1m'], last({ 0: recent, 4: price }));
    await ask(`createLimitBuyOrder${suffix}`, [pair, 1, 80], { side: 'buy' });
    await ask(`createLimitSellOrder${suffix}`, [pair, 1, 130], { side: 'sell' });
    await ask(`cancelAllOrders${suffix}`, [pair], [{ status: 'canceled' }, { status: 'canceled' }]);
}

async function orderTypes(ask, price) {
    const filled = { status: 'closed', filled: 1, cost: price };
    await place(3, 'SELL', price, 3);
    await ask('createMarketBuyOrder', [pair, 1], filled);
    await ask('createMarketBuyOrderWithCost', [pair, price], filled);
    await ask('createMarketOrderWithCost', [pair, 'buy', price], filled);
    await place(3, 'BUY', price, 2);
    await ask('createMarketSellOrder', [pair, 1], filled);
    const { id } = await ask('createMarketSellOrderWithCost', [pair, price], filled);

    const stop = { triggerPrice: 70, info: { type: 'STOP_LOSS_LIMIT' } };
    await ask('createPostOnlyOrder', [pair, 'limit', 'buy', 1, 80], { postOnly: true });
    await ask('createStopLimitOrder', [pair, 'sell', 1, 69, 70], stop);
    for (const name of ['createStopOrder', 'createTriggerOrder', 'createStopLossOrder']) {
        await ask(name, [pair, 'limit', 'sell', 1, 69, 70], stop);
    }
    await ask('createTakeProfitOrder', [pair, 'limit', 'sell', 1, 129, 130], { info: { type: 'TAKE_PROFIT_LIMIT' } });
    await ask('createTrailingPercentOrder',
        [pair, 'limit', 'sell', 1, 69, 5, undefined, { stopLossOrTakeProfit: 'stopLoss' }],
        { info: { trailingDelta: 500 } });
    await ask('cancelAllOrders', [pair], { length: 7 });
    for (const name of ['fetchClosedOrders', 'fetchClosedOrdersWs', 'fetchCanceledAndClosedOrders']) {
        await ask(name, [pair], some({ id, ...filled }));
    }
    await ask('fetchCanceledOrders', [pair], some(stop));
}

async function queries(ask, price) {
    const ticker = { last: price, vwap: price, baseVolume: 7, percentage: 0 };
    await ask('fetchTime', [], recent);
    await ask('fetchStatus', [], { status: 'ok' });
    await ask('fetchMarkets', [], [{ symbol: pair }, { symbol: 'ETH/USDT' }, { symbol: 'BTC/USDT:USDT' }]);
    await ask('fetchCurrencies', [], { BTC: { code: 'BTC' } });
    await ask('fetchOrderBook', [pair], { bids: [[90, 5]], asks: [[120, 7]] });
    await ask('fetchL2OrderBook', [pair], { bids: [[90, 5]], asks: [[120, 7]] });
    await ask('fetchTicker', [pair], { ...ticker, bid: 90 });
    await ask('fetchTicker', [pair, { rolling: true }], ticker);
    await ask('fetchTickers', [], { [pair]: ticker });
    await ask('fetchBidsAsks', [[pair]], { [pair]: { bid: 90, ask: 120 } });
    await ask('fetchLastPrices', [[pair]], { [pair]: { price } });
    await ask('fetchTradingFee', [pair], { symbol: pair, maker: 0, taker: 0 });
    await ask('fetchTradingFees', [], { [pair]: { maker: 0, taker: 0 } });
    await ask('fetchTradingLimits', [[pair]], { [pair]: { min: 0.00001 } });
}

export async function streams(tally, price) {
    const trades = some({ price, amount: 1 });
    const book = { bids: some([price, 1]), asks: [[120, 7]] };
    const publicStreams = [
        ['watchTrades', [pair], trades],
        ['watchTradesForSymbols', [[pair]], trades],
        ['watchOrderBook', [pair], book],
        ['watchOrderBookForSymbols', [[pair]], book],
        ['watchOHLCV', [pair, '1m'], last({ 4: price })],
        ['watchOHLCVForSymbols', [[[pair, '1m']]], { [pair]: { '1m': last({ 4: price }) } }],
        ['watchTicker', [pair], { open: 100, last: price }],
        ['watchTickers', [[pair]], { [pair]: { last: price } }],
        ['watchBidsAsks', [[pair]], { [pair]: { bid: price, ask: 120 } }],
    ];
    const watch = async ([name, args, expected]) => {
        const listener = tally.listener(name, expected);
        while (tally.waiting.has(name)) {
            listener(await exchange[name](...args));
        }
    };
    const ended = tally.listener('close', true);
    Promise.all([...publicStreams,
        ['watchOrders', [pair], some({ price, status: 'closed' })],
        ['watchMyTrades', [pair], trades],
        ['watchBalance', [], { USDT: { used: price } }],
    ].map(watch)).then(async () => {
        for (const [name, args] of publicStreams) {
            const opposite = name.replace('w', 'unW');
            await tally.check(opposite, () => exchange[opposite](...args), true);
        }
        await exchange.close();
    }).catch(error => tally.fail('streams', error)).then(() => ended(true));
}
