import { apiKey, http, isHmac, secret, some, symbol, ws } from './support.mjs';
import binance from 'binance-api-node';
import { events, run } from './scenario.mjs';

const client = binance.default({
    apiKey, [isHmac ? 'apiSecret' : 'privateKey']: secret,
    httpBase: http, httpFutures: http, httpDelivery: http, httpPortfolioMargin: http,
    wsBase: `${ws}/ws`, wsApi: `${ws}/ws-api/v3`, wsFutures: ws, wsDelivery: ws,
});

export async function requests(tally) {
    await run(tally, { column: 'binance-api-node', client, shapes: {
        time: serverTime => ({ serverTime }),
        depth: book => ({ bids: book.bids.map(Object.values), asks: book.asks.map(Object.values) }),
        tradesAggregate: trades => trades.map(trade => ({ a: trade.aggId, p: trade.price, q: trade.quantity })),
        klines: candles => candles.map(Object.values),
        tickerPrice: prices => ({ price: prices[symbol] }),
        tickerBook: tickers => tickers[symbol],
    } });
    tally.requireAll('', client, (name, source) => source.includes('/api/v3'));
}

export async function streams(tally, price) {
    const ticker = { symbol, open: 100, curDayClose: price };
    for (const [name, event, ...args] of [
        ['trades', { price, quantity: 1 }, symbol],
        ['aggTrades', { price, quantity: 1 }, symbol],
        ['candles', { interval: '1m', close: price }, symbol, '1m'],
        ['ticker', { ...ticker, bestAsk: 120 }, symbol],
        ['miniTicker', ticker, symbol],
        ['allTickers', some(ticker)],
        ['allTickersDeprecated', some(ticker)],
        ['allMiniTickers', some(ticker)],
        ['bookTicker', { bestBid: price, bestAsk: 120 }, symbol],
        ['partialDepth', { asks: [{ price: 120, quantity: 7 }] }, { symbol, level: 5 }],
        ['depth', { bidDepth: some({ price }) }, symbol],
        ['customSubStream', events(price).trade, 'btcusdt@trade'],
        ['user', { orderStatus: 'FILLED', priceLastTrade: price }],
    ]) {
        await client.ws[name](...args, tally.listener(`ws.${name}`, event));
    }
    tally.requireAll('ws.', client.ws, name => !/futures|delivery|margin/i.test(name));
}
