// Account 70 sells to account 71 in both instruments until the file "stop" exists, and "orders" lists the acknowledged client ids.
// Then checks their positions, and the orders that have rested from the start.
import assert from 'node:assert/strict';
import { createPrivateKey, sign } from 'node:crypto';
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';

const key = createPrivateKey(readFileSync('customer.pem'));
const NO_RESPONSE = -1007, RETRIED = [-1001, NO_RESPONSE, -1008];

// Retries as docs/integrate/json.md describes. Any other error ends the program.
async function call(session, method, path, parameters) {
  for (const deadline = Date.now() + 180_000; ; await sleep(200)) {
    const query = new URLSearchParams({ ...parameters, recvWindow: 60_000, timestamp: Date.now() });
    query.append('signature', sign(null, Buffer.from(query.toString()), key).toString('base64'));
    const response = await fetch(`http://127.0.0.1:9881${path}?${query}`, { method, headers: { 'X-MBX-APIKEY': `${session}.trading` } })
      .then(result => result.json()).catch(() => ({ code: NO_RESPONSE }));
    if (!response.code || response.msg === 'Duplicate order sent.') return response;
    assert(RETRIED.includes(response.code) && Date.now() < deadline, `${path}?${query}: ${JSON.stringify(response)}`);
  }
}

// Returns the number of lots traded.
async function trade(api, symbol, fills) {
  let orders = 0, longestMs = 0;
  async function order(session, side, price) {
    const newClientOrderId = `${symbol}-${++orders}`, sentMs = Date.now();
    await call(session, 'POST', `${api}/order`, { symbol, side, price, quantity: 0.001, type: 'LIMIT', timeInForce: 'GTC', newClientOrderId });
    appendFileSync('orders', `${newClientOrderId}\n`);
    longestMs = Math.max(longestMs, Date.now() - sentMs);
  }
  const firstFills = async () => (await call(71, 'GET', `${api}/${fills}`, { symbol, fromId: 0, limit: 5 }))
    .map(({ id, orderId, price, qty, commission, time }) => [id, orderId, price, qty, commission, time]);

  let before;
  await order(70, 'SELL', 50_020);
  while (!existsSync('stop')) {
    await Promise.all([order(70, 'SELL', 50_000), order(71, 'BUY', 50_000), sleep(100)]);
    if (orders > 10) before ??= await firstFills();
  }
  await order(71, 'BUY', 50_020);
  assert.equal((await call(70, 'GET', `${api}/order`, { symbol, origClientOrderId: `${symbol}-1` })).status, 'FILLED');
  assert.equal(before.length, 5);
  assert.deepEqual(await firstFills(), before);
  console.log(`${symbol}: ${orders} orders, of which the slowest took ${longestMs} ms`);
  return orders / 2;
}

const [, lots] = await Promise.all([trade('/api/v3', 'BTCUSDT', 'myTrades'), trade('/fapi/v1', 'BTCUSDT-PERP', 'userTrades')]);
for (const [session, size] of [[70, -lots / 1000], [71, lots / 1000]]) {
  const [{ positionAmt, entryPrice }] = await call(session, 'GET', '/fapi/v2/positionRisk', { symbol: 'BTCUSDT-PERP' });
  assert.equal(+positionAmt, size);
  assert(Math.abs(entryPrice - (50_000 + 20 / lots)) <= 0.1, `the entry price is ${entryPrice}`);
}
