// The exchange under test and the record of checked calls. Import this module before any library.
import assert from 'node:assert/strict';
import { createHmac, sign } from 'node:crypto';
import { readFileSync } from 'node:fs';
import net from 'node:net';

const [port, keys, kind] = process.argv.slice(2);
const read = name => readFileSync(`${keys}/${name}`, 'utf8').trim();

export const http = `http://127.0.0.1:${port}`;
export const ws = `ws://127.0.0.1:${port}`;
export const isHmac = kind === 'HMAC';
export const secret = read(isHmac ? '2.hmac' : '2.pem');
const text = Buffer.from('everbook listen keys');
const token = isHmac ? createHmac('sha256', secret).update(text).digest() : sign(null, text, secret);
export const keyName = isHmac ? '2.hmac' : '2.api';
export const apiKey = `${keyName}.${token.toString('hex')}`;
export const symbol = 'BTCUSDT';
export const timeout = 60_000;
export const recvWindow = 60_000;
export const failures = [];

// The libraries default to Binance's hosts. Every TCP and TLS connection passes here before its name is resolved.
const connect = net.Socket.prototype.connect;
net.Socket.prototype.connect = function (...args) {
    const [to] = args.flat();
    if (to.host !== '127.0.0.1' || String(to.port) !== port || to.path) {
        failures.push(`refused to connect to ${to.host}:${to.port}`);
        throw new Error(failures.at(-1));
    }
    return connect.apply(this, args);
};

/** Places a limit order without a library. */
export async function place(trader, side, price, quantity) {
    const query = new URLSearchParams({ symbol, side, type: 'LIMIT', price, quantity, recvWindow, timestamp: Date.now() });
    query.set('signature', createHmac('sha256', read(`${trader}.hmac`)).update(`${query}`).digest('hex'));
    const response = await fetch(`${http}/api/v3/order?${query}`,
        { method: 'POST', headers: { 'X-MBX-APIKEY': `${trader}.hmac` } });
    assert.equal(response.status, 200, await response.text());
}

/** Objects may have more fields than expected. A number matches its decimal string, and a function is a predicate. */
export function matches(actual, expected) {
    if (actual === undefined || actual === null) {
        return false;
    }
    switch (typeof expected) {
        case 'function': return expected(actual);
        case 'number': return Number(actual) === expected;
        case 'object': return (!Array.isArray(expected) || actual.length === expected.length)
            && Object.entries(expected).every(([name, value]) => matches(actual[name], value));
        default: return actual === expected;
    }
}

export const some = expected => rows => rows.some?.(row => matches(row, expected));
export const last = expected => rows => matches(rows.at(-1), expected);
export const between = (low, high) => value => low <= Number(value) && Number(value) <= high;
export const recent = time => Math.abs(Date.now() - Number(time)) < 600_000;
export const show = value => JSON.stringify(value, (_, each) => typeof each === 'bigint' ? `${each}` : each);

/** What one library has been seen to do. */
export class Tally {
    working = new Set();
    leftOut = new Set();
    waiting = new Map();

    constructor(library) {
        this.library = library;
    }

    fail(name, cause) {
        failures.push(`${this.library} ${name}: ${cause?.message ?? show(cause)}`);
    }

    async check(name, call, expected) {
        try {
            const result = await call();
            assert.ok(matches(result, expected), `expected ${show(expected)}, found ${show(result)}`);
            this.working.add(name);
            return result;
        } catch (error) {
            this.fail(name, error);
            return {};
        }
    }

    async checkLeftOut(name, call, reason) {
        await call().then(result => this.fail(name, result),
            error => reason.test(error.message ?? show(error)) ? this.leftOut.add(name) : this.fail(name, error));
    }

    /** Returns a listener that must receive a matching event. */
    listener(name, expected) {
        this.waiting.set(name, 'no event');
        return event => {
            if (matches(event, expected)) {
                this.waiting.delete(name);
                this.working.add(name);
            } else if (this.waiting.has(name)) {
                this.waiting.set(name, event);
            }
        };
    }

    /** Fails for each selected method of a client that no check has called. */
    requireAll(prefix, client, isSelected) {
        const type = client.constructor === Object ? client : Object.getPrototypeOf(client);
        const seen = new Set([...this.working, ...this.leftOut, ...this.waiting.keys()]);
        Object.getOwnPropertyNames(type)
            .filter(name => name !== 'constructor' && isSelected(name, `${type[name]}`) && !seen.has(prefix + name))
            .forEach(name => this.fail(prefix + name, 'not covered'));
    }
}
