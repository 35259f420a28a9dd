// Runs every spot call of four unmodified libraries: node main.mjs PORT KEY_DIRECTORY Ed25519|HMAC
import { Tally, failures, place, timeout } from './support.mjs';
import assert from 'node:assert/strict';
import { once } from 'node:events';
import net from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import { nextPrice } from './scenario.mjs';

// No library is loaded until a connection to another port has been seen to be refused.
const decoy = net.createServer().listen(0, '127.0.0.1');
await once(decoy, 'listening');
assert.throws(() => net.connect(decoy.address().port, '127.0.0.1'), /refused to connect/);
await assert.rejects(fetch(`http://127.0.0.1:${decoy.address().port}`));
assert.equal(failures.splice(0).length, 2);

await place(3, 'BUY', 90, 5);
await place(3, 'SELL', 120, 7);
const libraries = [];
for (const name of ['ccxt', 'binance', 'binance-spot', 'binance-api-node']) {
    const tally = new Tally(name);
    const { requests, streams } = await import(`./${name}.mjs`);
    await requests(tally);
    libraries.push({ tally, streams });
}

// A subscription may begin at any time, so trades are repeated until every stream has shown one.
const price = nextPrice();
await Promise.all(libraries.map(({ tally, streams }) => streams(tally, price)));
for (const end = Date.now() + timeout; Date.now() < end && libraries.some(({ tally }) => tally.waiting.size);) {
    await place(2, 'BUY', price, 1);
    await pause(150);
    await place(3, 'SELL', price, 1);
    await pause(150);
}

for (const { tally } of libraries) {
    tally.waiting.forEach((event, name) => tally.fail(name, event));
    console.log(`${tally.library}: ${tally.working.size} work, ${tally.leftOut.size} left out`);
}
failures.forEach(failure => console.log(`FAILED ${failure.slice(0, 1000)}`));
process.stdout.write('', () => process.exit(failures.length ? 1 : 0));
