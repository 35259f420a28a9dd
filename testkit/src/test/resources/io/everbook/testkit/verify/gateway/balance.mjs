// Follows a balance with ccxt until 40 units are held: node balance.mjs PORT KEY.pem
import { readFileSync } from 'node:fs';
import ccxt from 'ccxt';

const [port, key] = process.argv.slice(2);
const exchange = new ccxt.pro.binance({ apiKey: '70.api', secret: readFileSync(key, 'utf8') });
exchange.urls.api = JSON.parse(JSON.stringify(exchange.urls.api).replace(/(http|ws)s:\/\/[^/"]+/g, `$1://127.0.0.1:${port}`));
await exchange.loadHttpProxyAgent();
await exchange.loadMarkets();
await exchange.authenticate();
console.log('SUBSCRIBED');

// watchBalance returns this cache, but would wait for ever if the last event arrived between two calls.
while (exchange.balance.spot?.USDT?.used !== 0.00004) {
    await exchange.sleep(10);
}
const { free, used, total } = exchange.balance.spot.USDT;
console.log(`free ${free} used ${used} total ${total}`);
process.exit(0);
