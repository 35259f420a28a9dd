import { apiKey, http, isHmac, keyName, recent, recvWindow, secret, some, symbol, ws } from './support.mjs';
import binance from 'binance';
import { events, run } from './scenario.mjs';

const options = { api_key: apiKey, api_secret: secret, recvWindow, pongTimeout: 60_000 };
const logger = { trace() {}, info() {}, error: console.error };
const api = new binance.WebsocketAPIClient({ ...options, wsUrl: ws, attachEventListeners: false }, logger);

export async function requests(tally) {
    const client = new binance.MainClient({ ...options, baseUrl: http });
    // getServerTime must not be called: it ignores baseUrl.
    await run(tally, { column: 'binance', client });
    // The library sends this request to a futures path.
    await tally.checkLeftOut('amendOrderKeepPriority',
        () => client.amendOrderKeepPriority({ symbol, orderId: 1, newQty: 1 }), /futures API has no/);
    tally.requireAll('', client, (name, source) => /\bapi\/v3/.test(source));

    await run(tally, { column: 'binance.ws', client: api, unwrap: response => response.result, needsTimestamp: true });
    await tally.check('getSpotSessionStatus', () => api.getSpotSessionStatus(),
        { result: isHmac ? { serverTime: recent } : { apiKey: keyName } });
    tally.requireAll('', api, name => name.includes('Spot'));
}

export async function streams(tally, price) {
    const expected = events(price);
    const client = new binance.WebsocketClient({ wsUrl: ws, pongTimeout: 60_000 }, logger).setMaxListeners(0);
    for (const [name, event, ...args] of [
        ['subscribeSpotTrades', expected.trade, symbol],
        ['subscribeSpotAggregateTrades', expected.aggTrade, symbol],
        ['subscribeSpotKline', expected.kline, symbol, '1m'],
        ['subscribeSpotSymbolMini24hrTicker', expected.miniTicker, symbol],
        ['subscribeSpotAllMini24hrTickers', some(expected.miniTicker)],
        ['subscribeSpotSymbol24hrTicker', expected.ticker, symbol],
        ['subscribeSpotAll24hrTickers', some(expected.ticker)],
        ['subscribeAllRollingWindowTickers', some(expected.windowTicker), 'spot', '1h'],
        ['subscribeSpotSymbolBookTicker', expected.bookTicker, symbol],
        ['subscribeSpotPartialBookDepth', expected.levels, symbol, 5],
        ['subscribeSpotDiffBookDepth', expected.depth, symbol],
    ]) {
        const listener = tally.listener(name, event);
        client.on('message', message => listener(message.data ?? message));
        await client[name](...args);
    }
    await api.subscribeUserDataStream('mainWSAPI');
    await tally.check('unsubscribeUserDataStream', () => api.unsubscribeUserDataStream('mainWSAPI'), { status: 200 });
    api.getWSClient().on('message', tally.listener('subscribeUserDataStream', expected.fill));
    await api.subscribeUserDataStream('mainWSAPI');
}
