import { apiKey, between, http, isHmac, keyName, recvWindow, secret, some, symbol, timeout, ws } from './support.mjs';
import { Spot } from '@binance/spot';
import { events, run } from './scenario.mjs';

const options = { apiKey, [isHmac ? 'apiSecret' : 'privateKey']: secret, timeout };
const spot = new Spot({
    configurationRestAPI: { ...options, basePath: http },
    configurationWebsocketAPI: { ...options, wsURL: `${ws}/ws-api/v3` },
    configurationWebsocketStreams: { wsURL: ws },
});
const api = await spot.websocketAPI.connect();
const isRequest = (name, source) => /this\.\w+Api\./.test(source);

export async function requests(tally) {
    await run(tally, { column: 'binance-spot', client: spot.restAPI, unwrap: response => response.data() });
    tally.requireAll('', spot.restAPI, isRequest);
    await run(tally, { column: 'request', client: api, prefix: 'ws.', unwrap: response => response.data });

    const ask = (name, expected, params) => tally.check(`ws.${name}`, () => api[name](params), expected);
    await ask('sessionLogon', [{ data: { apiKey: keyName } }], { recvWindow });
    await ask('userDataStreamSubscribe', { response: { data: { subscriptionId: 0 } } });
    await ask('sessionSubscriptions', { data: [{ subscriptionId: 0 }] });
    await ask('userDataStreamUnsubscribe', { data: {} });
    await ask('sessionStatus', { data: { apiKey: keyName, userDataStream: false } });
    await ask('sessionLogout', [{ data: status => status.apiKey === null }]);
}

export async function streams(tally, price) {
    const expected = events(price);
    const client = await spot.websocketStreams.connect();
    for (const [name, event, params] of [
        ['trade', expected.trade],
        ['aggTrade', expected.aggTrade],
        ['kline', expected.kline, { interval: '1m' }],
        ['klineOffset', expected.kline, { interval: '1m' }],
        ['miniTicker', expected.miniTicker],
        ['allMiniTicker', some(expected.miniTicker)],
        ['ticker', expected.ticker],
        ['rollingWindowTicker', expected.windowTicker, { windowSize: '1h' }],
        ['allMarketRollingWindowTicker', some(expected.windowTicker), { windowSize: '1h' }],
        ['avgPrice', { e: 'avgPrice', w: between(100, price) }],
        ['referencePrice', { e: 'referencePrice', r: between(100, price) }],
        ['bookTicker', expected.bookTicker],
        ['partialBookDepth', expected.levels, { levels: '5' }],
        ['diffBookDepth', expected.depth, { updateSpeed: '100ms' }],
    ]) {
        client[name]({ symbol, ...params }).on('message', tally.listener(`stream.${name}`, event));
    }
    const { stream } = await api.userDataStreamSubscribeSignature({ recvWindow });
    stream.on('message', tally.listener('ws.userDataStreamSubscribeSignature', expected.fill));
    tally.requireAll('ws.', api, isRequest);
}
