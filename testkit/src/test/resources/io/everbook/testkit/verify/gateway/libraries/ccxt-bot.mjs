// A bot on unmodified ccxt, with the trade cycle of freqtrade: node ccxt-bot.mjs PORT KEY_DIRECTORY Ed25519|HMAC
// It keeps its own books from the user stream, and compares them with the exchange's. The sandbox has no fees.
import { apiKey, failures, http, recvWindow, secret, timeout } from './support.mjs';
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import ccxt from 'ccxt';

async function connect(key, defaultType) {
    const client = new ccxt.pro.binance({ ...key, timeout, options: { recvWindow, defaultType } });
    client.urls.api = JSON.parse(
        JSON.stringify(client.urls.api).replace(/(http|ws)s:\/\/[^/"]+/g, `$1://${new URL(http).host}`));
    client.urls.api.ws.spot += '/stream';
    await client.loadHttpProxyAgent();
    return client;
}

async function eventually(check) {
    for (const end = Date.now() + timeout; ; await pause(500)) {
        try {
            return await check();
        } catch (error) {
            if (!(error instanceof assert.AssertionError) || Date.now() > end) {
                throw error;
            }
        }
    }
}

const sum = (rows, value) => rows.reduce((total, row) => total + value(row), 0);

async function trade(symbol, type) {
    const isSwap = type === 'swap';
    const bot = await connect({ apiKey, secret }, type);
    const maker = await connect({ apiKey: '3.hmac', secret: readFileSync(`${process.argv[3]}/3.hmac`, 'utf8') }, type);
    const trigger = isSwap ? { trigger: true } : {};
    const placeStop = stopLossPrice =>
        bot.createOrder(symbol, 'limit', 'sell', 2, 49960, { stopLossPrice, ...isSwap && { reduceOnly: true } });
    const booked = field => sum(bot.myTrades ?? [], fill => fill.side === 'buy' ? fill[field] : -fill[field]);

    async function holdings() {
        const { total, info } = await bot.fetchBalance();
        return !isSwap ? total : {
            BTC: sum(await bot.fetchPositions([symbol]), position => position.contracts),
            USDT: info.assets.find(wallet => wallet.asset === 'USDT').walletBalance
                - sum(await bot.fetchFundingHistory(symbol), payment => payment.amount),
        };
    }

    if (isSwap) {
        assert.equal((await bot.fapiPrivateGetMultiAssetsMargin()).multiAssetsMargin, false);
        await bot.setMarginMode('isolated', symbol);
        await bot.setLeverage(5, symbol);
    }
    const before = await holdings();
    const gained = async asset => Number(((await holdings())[asset] - before[asset]).toFixed(3));

    // The subscription is in force once it has shown an order.
    bot.watchOrders(symbol);
    await eventually(async () => {
        await bot.cancelOrder((await bot.createOrder(symbol, 'limit', 'buy', 1, 49960)).id, symbol);
        assert.ok(bot.orders?.length);
    });

    await bot.createOrder(symbol, 'limit', 'buy', 2, 50000);
    if (isSwap) {
        // Without spare margin, an isolated order is cancelled at the match if the mark has moved past its price.
        await bot.addMargin(symbol, 200);
    }
    for (const held of [1, 2]) {
        await maker.createOrder(symbol, 'market', 'sell', 1);
        await eventually(async () => assert.deepEqual([booked('amount'), await gained('BTC')], [held, held]));
    }

    await bot.cancelOrder((await placeStop(49970)).id, symbol, trigger);
    const { id } = await placeStop(49990);
    await maker.createOrder(symbol, 'limit', 'buy', 3, 49980);
    await maker.createOrder(symbol, 'market', 'sell', 1);
    await eventually(async () => {
        const stop = await bot.fetchOrder(id, symbol, trigger);
        assert.equal(stop.status, 'closed');
        const exit = isSwap ? await bot.fetchOrder(stop.info.actualOrderId, symbol) : stop;
        assert.deepEqual([exit.filled, exit.average], [2, 49980]);
        assert.deepEqual([booked('amount'), await gained('BTC')], [0, 0]);
        assert.deepEqual([-booked('cost'), await gained('USDT')], [-40, -40]);
        const terms = fills => Array.from(fills, fill => [fill.id, fill.order, fill.price, fill.amount]);
        assert.deepEqual(terms(bot.myTrades), terms(await bot.fetchMyTrades(symbol)));
    });
    assert.deepEqual([...await bot.fetchOpenOrders(symbol, undefined, undefined, trigger), ...failures], []);
    console.log(`${symbol}: the bot's books equal the exchange's`);
}

async function quote(symbol) {
    const bot = await connect({ apiKey, secret }, 'swap');
    const statuses = orders => orders.map(order => order.status);
    const bid = price => ({ symbol, type: 'limit', side: 'buy', amount: 1, price });

    const bids = await bot.createOrders([bid(49000), { ...bid(49000), amount: 2000 }, bid(48000)]);
    const [open, rejected] = ['open', 'rejected'].map(status => bids.filter(order => order.status === status));
    assert.deepEqual([open.length, rejected.length], [2, 1]);
    assert.deepEqual(statuses(await bot.cancelOrders(open.map(order => order.id), symbol)), ['canceled', 'canceled']);

    const { id } = await bot.createOrderWs(symbol, 'limit', 'buy', 1, 49000);
    assert.equal((await bot.editOrderWs(id, symbol, 'limit', 'buy', 1, 48000)).price, 48000);
    assert.deepEqual(statuses([await bot.fetchOrderWs(id, symbol), await bot.cancelOrderWs(id, symbol)]), ['open', 'canceled']);

    const [, , high, low] = (await bot.fetchMarkOHLCV(symbol, '1h')).at(-1);
    assert.ok(49900 < low && low <= high && high < 50100, `the mark is from ${low} to ${high}`);
    assert.equal(typeof (await bot.fetchTradingFees())[symbol].taker, 'number');
    assert.deepEqual([...await bot.fetchOpenOrders(symbol), ...failures], []);
    console.log(`${symbol}: batches, the WebSocket API, mark candles and fees work`);
}

await trade('BTC/USDT', 'spot');
await trade('BTC/USDT:USDT', 'swap');
await quote('BTC/USDT:USDT');
process.stdout.write('', () => process.exit(0));
