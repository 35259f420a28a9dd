// Runs the unmodified binanceusdm of ccxt: node ccxt-futures.mjs PORT KEY_DIRECTORY Ed25519|HMAC trading|history
import { Tally, apiKey, between, failures, http, last, recent, recvWindow, secret, some, timeout } from './support.mjs';
import { setTimeout as pause } from 'node:timers/promises';
import ccxt from 'ccxt';

const tally = new Tally('binanceusdm');
const exchange = connect(ccxt.pro.binanceusdm);
await exchange.loadHttpProxyAgent();
const ask = (name, args, expected) => tally.check(name, () => exchange[name](...args), expected);
const refused = (name, args, type) =>
    tally.check(name, () => exchange[name](...args).catch(error => `${error}`), text => `${text}`.startsWith(`${type}:`));
const trigger = { trigger: true };
const none = undefined;

function connect(type) {
    const client = new type({ apiKey, secret, timeout, enableRateLimit: false, options: { recvWindow } });
    client.urls.api = JSON.parse(
        JSON.stringify(client.urls.api).replace(/(http|ws)s:\/\/[^/"]+/g, `$1://${new URL(http).host}`));
    return client;
}

async function markets(symbol) {
    await ask('loadMarkets', [], { [symbol]: { swap: true, linear: true, precision: { price: 0.1, amount: 0.001 } } });
    await tally.check('spot', () => connect(ccxt.binance).loadMarkets(),
        { 'BTC/USDT': { spot: true }, [symbol]: { swap: true } });
    for (const end = Date.now() + timeout; Date.now() < end; await pause(500)) {
        const { bids, asks } = await exchange.fetchOrderBook(symbol);
        if (bids.length && asks.length) {
            break;
        }
    }
    await ask('fetchOrderBook', [symbol], { bids: [{ 0: 49950 }], asks: [{ 0: 50050 }] });
    await ask('fetchFundingRate', [symbol],
        { symbol, markPrice: between(49950, 50050), fundingRate: Number.isFinite, fundingTimestamp: Number.isFinite });
    await ask('fetchFundingIntervals', [], { [symbol]: { interval: text => text.endsWith('h') } });
    await ask('fetchLeverageTiers', [], { [symbol]: some({ tier: 1, minNotional: 0, maxLeverage: 50 }) });
    await ask('fetchTradingFee', [symbol], { symbol, taker: Number.isFinite });
    await ask('fetchPositionMode', [], { hedged: false });
    await refused('setPositionMode', [true], 'OperationRejected');
}

async function orders(symbol) {
    const bid = [symbol, 'limit', 'buy', 0.01];
    const { id } = await ask('createOrder', [...bid, 49000, { postOnly: true, clientOrderId: 'a' }],
        { symbol, status: 'open', postOnly: true, clientOrderId: 'a', timestamp: recent });
    await ask('editOrder', [id, symbol, 'limit', 'buy', 0.02, 49100], { id, amount: 0.02, price: 49100 });
    await ask('fetchOrder', [id, symbol], { id, remaining: 0.02 });
    await ask('fetchOpenOrders', [symbol], [{ id }]);
    await ask('cancelOrder', [id, symbol], { id, status: 'canceled' });
    await ask('fetchOrders', [symbol], [{ id, status: 'canceled' }]);
    await refused('cancelOrder', [id, symbol], 'OrderNotFound');
    await refused('editOrder', [id, ...bid, 49000], 'OrderNotFound');
    await refused('fetchOrder', ['1', symbol], 'OrderNotFound');
    await refused('createOrder', [...bid, 49000, { clientOrderId: 'a' }], 'InvalidOrder');
    await refused('createOrder', [...bid, 49000, { reduceOnly: true }], 'InvalidOrder');
    await refused('createOrder', [...bid, 50050, { postOnly: true }], 'OrderImmediatelyFillable');
    await refused('createOrder', [...bid, 49000, { hedged: true }], 'OperationRejected');
}

async function position(symbol) {
    await ask('setMarginMode', ['isolated', symbol], { code: 200 });
    await ask('setLeverage', [10, symbol], { leverage: 10 });
    await refused('setLeverage', [51, symbol], 'BadRequest');
    await ask('fetchLeverage', [symbol], { longLeverage: 10, marginMode: 'isolated' });
    await ask('createOrder', [symbol, 'market', 'buy', 0.1], { status: 'closed', average: 50050, cost: 5005 });
    await ask('addMargin', [symbol, 100, { clientTranId: 'm' }], { status: 'ok', type: 'add', amount: 100 });
    await refused('addMargin', [symbol, 100, { clientTranId: 'm' }], 'InvalidOrder');
    await ask('reduceMargin', [symbol, 40], { status: 'ok', type: 'reduce', amount: 40 });
    await refused('reduceMargin', [symbol, 400], 'InsufficientFunds');
    await refused('setMarginMode', ['cross', symbol], 'OperationRejected');
    const long = { symbol, side: 'long', contracts: 0.1, entryPrice: 50050, leverage: 10, marginMode: 'isolated',
        hedged: false, collateral: between(540, 580), liquidationPrice: between(44000, 46000) };
    for (const params of [{}, { useV2: true }, { method: 'account' }]) {
        await ask('fetchPositions', [[symbol], params], [long]);
    }
    await ask('fetchBalance', [], { USDT: { used: between(499, 501), free: free => free > 0 } });
    await ask('fetchOpenInterest', [symbol], { symbol, openInterestAmount: 0.1 });
    await ask('fetchTicker', [symbol], { symbol, last: 50050, baseVolume: 0.1 });
    await ask('fetchTickers', [], { [symbol]: { last: 50050 } });
    await ask('fetchTrades', [symbol], [{ symbol, side: 'buy', price: 50050, amount: 0.1 }]);
    await ask('fetchOHLCV', [symbol], [[recent, 50050, 50050, 50050, 50050, 0.1]]);
    await stops(symbol);
    await ask('createOrder', [symbol, 'market', 'sell', 0.1, none, { reduceOnly: true }], { status: 'closed' });
    await ask('fetchPositions', [], []);
    await ask('fetchMyTrades', [symbol], last({ side: 'sell', takerOrMaker: 'taker', info: { realizedPnl: -10 } }));
    for (const name of ['fetchFundingHistory', 'fetchFundingRateHistory', 'fetchMyLiquidations']) {
        await ask(name, [symbol], Array.isArray);
    }
}

async function stops(symbol) {
    const exit = { reduceOnly: true, workingType: 'MARK_PRICE' };
    const ids = [];
    for (const [type, price] of [['market', none], ['limit', 50000]]) {
        for (const [name, triggerPrice] of [['stopLossPrice', 48000], ['takeProfitPrice', 52000]]) {
            ids.push((await ask('createOrder', [symbol, type, 'sell', 0.1, price, { ...exit, [name]: triggerPrice }],
                { status: 'open', type, triggerPrice, info: exit })).id);
        }
    }
    await refused('createOrder', [symbol, 'market', 'sell', 0.1, none, { ...exit, stopLossPrice: 52000 }],
        'OrderImmediatelyFillable');
    for (const [params, info] of [[{ stopLossPrice: 47000, closePosition: true }, { closePosition: true }],
        [{ trailingPercent: 1.5, trailingTriggerPrice: 52000 }, { callbackRate: 1.5, activatePrice: 52000 }]]) {
        ids.push((await ask('createOrder', [symbol, 'market', 'sell', 0.1, none, params], { status: 'open', info })).id);
    }
    await ask('fetchOrder', [ids[1], symbol, trigger], { takeProfitPrice: 52000 });
    await ask('cancelOrder', [ids[0], symbol, trigger], { id: ids[0], status: 'canceled' });
    await ask('createOrder', [symbol, 'limit', 'sell', 0.1, 51000], { status: 'open' });
    await ask('cancelAllOrders', [symbol], [{ info: { code: 200 } }]);
    await ask('fetchOpenOrders', [symbol], []);
    await ask('fetchOpenOrders', [symbol, none, none, trigger], { length: 5 });
    await ask('cancelAllOrders', [symbol, trigger], [{ info: { code: 200 } }]);
    await ask('fetchOrders', [symbol, none, none, trigger], ids.map(() => ({ status: 'canceled' })));
}

// A subscription may begin at any time, so the requests are repeated until every stream has shown them.
async function streams(symbol) {
    const trades = some({ symbol, side: 'buy', price: 50050, amount: 0.002 });
    const book = { symbol, bids: some([49960, 0.003]), asks: some({ 0: 50050 }) };
    const mark = { symbol, markPrice: between(49950, 50050), indexPrice: between(49950, 50050) };
    const publicStreams = [
        ['watchTrades', [symbol], trades],
        ['watchTradesForSymbols', [[symbol]], trades],
        ['watchOrderBook', [symbol], book],
        ['watchOrderBookForSymbols', [[symbol]], book],
        ['watchOHLCV', [symbol, '1m'], last({ 4: 50050 })],
        ['watchOHLCVForSymbols', [[[symbol, '1m']]], { [symbol]: { '1m': last({ 4: 50050 }) } }],
        ['watchTicker', [symbol], { symbol, last: 50050 }],
        ['watchTickers', [[symbol]], { [symbol]: { last: 50050 } }],
        ['watchBidsAsks', [[symbol]], { [symbol]: { bid: 49960, ask: 50050 } }],
        ['watchMarkPrice', [symbol], mark],
        ['watchMarkPrices', [[symbol]], { [symbol]: mark }],
    ];
    const everything = [['watchTickers', [], { [symbol]: { last: 50050 } }], ['watchMarkPrices', [], { [symbol]: mark }]];
    [...publicStreams, ...everything,
        ['watchOrders', [symbol], () => some({ status: 'closed', filled: 0.002, average: 50050 })(exchange.orders)
            && some({ status: 'canceled', triggerPrice: 48000, amount: 0.002 })(exchange.orders)],
        ['watchMyTrades', [symbol], trades],
        ['watchBalance', [], { info: { e: 'ACCOUNT_UPDATE' }, USDT: { total: total => total > 0 } }],
        ['watchPositions', [[symbol]], some({ symbol, side: 'long', entryPrice: 50050, info: { mt: 'isolated' } })],
    ].forEach(watch);
    await untilSeen(async () => {
        const bid = await exchange.createOrder(symbol, 'limit', 'buy', 0.003, 49960);
        await exchange.createOrder(symbol, 'market', 'buy', 0.002);
        const stop = await exchange.createOrder(symbol, 'market', 'sell', 0.002, none, { stopLossPrice: 48000 });
        await pause(300);
        await exchange.cancelOrder(stop.id, symbol, trigger);
        await exchange.cancelOrder(bid.id, symbol);
    });
    await ask('fapiPrivatePutListenKey', [], { listenKey: key => key.length > 60 });
    for (const [name, args] of publicStreams) {
        await ask(name.replace('w', 'unW'), args, true);
    }
}

async function watch([name, args, expected]) {
    const label = `${name}(${args})`;
    const listener = tally.listener(label, expected);
    while (tally.waiting.has(label)) {
        await exchange[name](...args).then(listener, error => tally.waiting.delete(label) && tally.fail(label, error));
    }
}

async function untilSeen(step) {
    for (const end = Date.now() + timeout; Date.now() < end && tally.waiting.size; await pause(300)) {
        await step();
    }
    tally.waiting.forEach((event, name) => tally.fail(name, event));
}

async function history(symbol) {
    const liquidation = [{ symbol, side: 'sell', contracts: 2, price: 91 }];
    await exchange.loadMarkets();
    ['watchMyLiquidations', 'watchLiquidations'].forEach(name => watch([name, [symbol], liquidation]));
    while (!failures.length && Object.values(exchange.clients).filter(client => client.isConnected).length < 2) {
        await pause(50);
    }
    await exchange.setLeverage(2, symbol);
    await untilSeen(() => {});
    await ask('fetchFundingHistory', [symbol],
        last({ symbol, code: 'USDC', amount: amount => amount < 0, timestamp: recent }));
    await ask('fetchFundingRateHistory', [symbol], last({ symbol, fundingRate: 0.00001, timestamp: recent }));
    await ask('fetchMyLiquidations', [symbol], [{ symbol, side: 'sell', contracts: 2, price: 91, quoteValue: 182 }]);
    await refused('createOrder', [symbol, 'limit', 'buy', 500, 90], 'InsufficientFunds');
}

if (process.argv[5] === 'history') {
    await history('BTC/USDC:USDC');
} else {
    for (const step of [markets, orders, position, streams]) {
        await step('BTC/USDT:USDT');
    }
}
console.log(failures.map(failure => `FAILED ${failure.slice(0, 1500)}`).join('\n') || 'DONE');
process.stdout.write('', () => process.exit(failures.length ? 1 : 0));
