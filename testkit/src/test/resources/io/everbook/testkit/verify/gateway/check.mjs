// ccxt as it comes, with nothing changed but its addresses: node check.mjs PORT KEY.pem
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import ccxt from 'ccxt';

const [port, key] = process.argv.slice(2);
const symbol = 'ETH/USDT';
const exchange = new ccxt.pro.binance({ apiKey: '2.api', secret: readFileSync(key, 'utf8') });
exchange.urls.api = JSON.parse(JSON.stringify(exchange.urls.api).replace(/(http|ws)s:\/\/[^/"]+/g, `$1://127.0.0.1:${port}`));
exchange.urls.api.ws.spot += '/stream';
await exchange.loadHttpProxyAgent();

const markets = await exchange.loadMarkets();
assert.deepEqual(Object.keys(markets).filter(name => markets[name].spot).sort(), ['BTC/USDT', symbol]);
assert.equal(markets[symbol].precision.price, 0.01);

// A hole in the depth stream, or a closed socket, ends the program here.
let book = await exchange.watchOrderBook(symbol);
const states = new Map();
let isDone = false;
const follow = async step => {
    while (!isDone) {
        await step().catch(error => assert.ok(isDone, error));
    }
};
follow(async () => book = await exchange.watchOrderBook(symbol));
follow(async () => (await exchange.watchOrders(symbol)).forEach(order => states.set(order.id, order.status)));
const until = async (what, holds) => {
    for (let left = 1000; !holds(); left--) {
        assert.ok(left > 0, `waited in vain for ${what}`);
        await exchange.sleep(10);
    }
};
await exchange.sleep(1000);

for (let price = 100; price < 112; price++) {
    if (price === 104) {
        console.log('HALFWAY');
    }
    const order = await exchange.createOrder(symbol, 'limit', 'buy', 2, price);
    assert.equal(order.status, 'open');
    await until('the bid', () => book.bids[0]?.[0] === price && states.get(order.id) === 'open');
    if (price % 2) {
        assert.equal((await exchange.cancelOrder(order.id, symbol)).status, 'canceled');
        await until('the cancel', () => book.bids[0][0] < price && states.get(order.id) === 'canceled');
    }
}

const sold = await exchange.createOrderWs(symbol, 'market', 'sell', 3);
assert.deepEqual([sold.status, sold.filled, sold.cost], ['closed', 3, 328]);
assert.equal((await exchange.fetchOrder(sold.id, symbol)).status, 'closed');
const [lowest, ...others] = await exchange.fetchOpenOrders(symbol);
assert.equal(others.length, 4);
assert.equal((await exchange.editOrder(lowest.id, symbol, 'limit', 'buy', 1, 99)).price, 99);
assert.equal((await exchange.fetchMyTrades(symbol)).length, 4);
assert.equal((await exchange.fetchTrades(symbol)).length, 2);
assert.equal((await exchange.fetchOHLCV(symbol, '1d'))[0][2], 110);
assert.equal((await exchange.fetchTicker(symbol)).last, 108);
assert.ok((await exchange.fetchBalance()).USDT.used >= 831);
await assert.rejects(exchange.cancelOrder(sold.id, symbol), ccxt.OrderNotFound);
const { bids } = await exchange.fetchOrderBook(symbol);
await until('equal books', () => JSON.stringify([...book.bids]) === JSON.stringify(bids));

isDone = true;
await exchange.close();
console.log('DONE');
process.exit(0);
