// Runs the venue on one jar, and plays the steps of conversations against its gateway.
import { spawn } from 'node:child_process';
import { generateKeyPairSync, sign } from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';

const TIMEOUT_MS = 60_000;
const SERVICES = { fix: 'EVERBOOK', copy: 'EVERBOOK-DC', data: 'EVERBOOK-MD' };
const keys = [];
const keyOf = trader => keys[trader] ??= generateKeyPairSync('ed25519');
const publicKey = trader => `ed25519:${keyOf(trader).publicKey.export({ type: 'spki', format: 'der' }).toString('hex').slice(-64)}`;
const signature = (trader, text) => sign(null, Buffer.from(text), keyOf(trader).privateKey).toString('base64');
const fixTime = () => new Date().toISOString().replace(/-/g, '').replace('T', '-').slice(0, -1);

// Returns the first result that is truthy, or undefined after the timeout.
async function poll(result, timeoutMs = TIMEOUT_MS) {
  for (const end = Date.now() + timeoutMs; ; await sleep(1)) {
    const value = await result();
    if (value || Date.now() > end) return value;
  }
}

class FixLine {
  number = 0;
  text = '';

  constructor(port, sender, target) {
    Object.assign(this, { sender, target });
    this.socket = connect({ port, host: '127.0.0.1', noDelay: true }).on('error', () => { })
      .on('data', bytes => { this.text += bytes.toString('latin1'); this.wake?.(); }).on('close', () => this.wake?.());
  }

  send(type, fields) {
    const header = [type, this.sender, this.target, ++this.number, fixTime()];
    const proof = signature(this.sender, header.join('\x01'));
    const body = [...[35, 49, 56, 34, 52].map((tag, i) => `${tag}=${header[i]}`), ...fields,
      ...type === 'A' ? ['553=api', `95=${proof.length}`, `96=${proof}`] : [], ''].join('\x01');
    const message = `8=FIX.4.4\x019=${body.length}\x01${body}`;
    const sum = Buffer.from(message).reduce((total, byte) => total + byte) % 256;
    this.socket.write(`${message}10=${String(sum).padStart(3, '0')}\x01`);
  }

  // Returns the messages since the last call. The second round trip lets queued market data pass the first.
  async take() {
    for (let round = this.target === SERVICES.data ? 2 : 1; round > 0; round--) {
      const id = `112=barrier${this.number}`;
      this.send('1', [id]);
      const isDone = () => this.socket.closed || this.text.includes(`${id}\x01`) && /\x0110=\d{3}\x01$/.test(this.text);
      const timer = setTimeout(() => this.socket.destroy(), TIMEOUT_MS);
      while (!isDone()) await new Promise(wake => { this.wake = wake; });
      clearTimeout(timer);
    }
    const messages = this.text.split(/(?<=\x0110=\d{3}\x01)/).filter(text => text && !text.includes('112=barrier'));
    this.text = '';
    return [...messages.map(text => text.split('\x01').slice(0, -1)), ...this.socket.closed ? [['closed']] : []];
  }

  close() {
    this.socket.destroy();
  }
}

class SocketLine {
  events = [];
  id = 0;

  constructor(url) {
    this.socket = new WebSocket(url);
    this.socket.onmessage = ({ data }) => this.events.push(JSON.parse(data));
    this.socket.onerror = () => { this.hasFailed = true; };
  }

  isClosed = () => this.hasFailed || this.socket.readyState > WebSocket.OPEN;
  opened = () => poll(() => this.socket.readyState === WebSocket.OPEN || this.isClosed());

  async ask(method, params) {
    await this.opened();
    const id = ++this.id, find = () => this.events.findIndex(event => event.id === id);
    if (!this.isClosed()) this.socket.send(JSON.stringify({ id, method, params }));
    await poll(() => find() >= 0 || this.isClosed());
    return find() < 0 ? { status: 404 } : this.events.splice(find(), 1)[0];
  }

  close() {
    this.socket.close();
  }
}

export class Venue {
  lines = new Map();
  seen = {};

  async start(command, directory, operations) {
    this.operations = operations;
    this.process = spawn(command[0], [...command.slice(1), directory], { stdio: ['pipe', 'pipe', 'pipe'] });
    this.process.stderr.on('data', bytes => { this.log = (this.log ?? '') + bytes; });
    this.output = createInterface({ input: this.process.stdout })[Symbol.asyncIterator]();
    [this.fixPort, this.jsonPort] = (await this.readLine()).split(' ');
    return this;
  }

  async readLine() {
    const { value } = await this.output.next();
    if (value === undefined) throw new Error(`the venue has ended:\n${this.log}`);
    return value;
  }

  async stop() {
    this.disconnect();
    this.process.stdin.end();
    await once(this.process, 'close');
  }

  disconnect() {
    this.lines.forEach(line => line.close());
    this.lines.clear();
  }

  line(name, create) {
    if (!this.lines.has(name)) this.lines.set(name, create());
    return this.lines.get(name);
  }

  // Plays one line of the corpus. The release's response, if given, says which events are worth waiting for.
  async play(step, market, released) {
    const [who, kind, ...words] = step.replace(/\$(\w+)/g, (text, name) => this.seen[name] ?? 0).split(' ');
    const trader = 10 * market + (who === 'bob' ? 1 : 0);
    if (who === 'operator') {
      this.process.stdin.write(`${market} ${kind} ${kind === 'open' ? [trader, trader + 1].map(publicKey) : words[0]}\n`);
      const result = await this.readLine();
      if (result !== 'done' && result !== 'unsupported') throw new Error(`${step}: ${result}`);
      return { status: result === 'done' ? 200 : 404 };
    }
    if (kind in SERVICES) return this.fix(trader, kind, words[0], words.slice(1));
    if (kind === 'open') return Promise.all(words.map(path => this.socket(trader, path).opened())).then(() => ({}));
    if (kind === 'first') return this.first(trader, words, released);
    if (kind === 'events') return this.events(trader, words[0]);
    const text = words.at(-1).startsWith('~') ? words.pop().slice(1) : '';
    const params = Object.fromEntries(words.slice(kind === 'ws' ? 2 : 1).map(word => word.split('=')));
    let response;
    await poll(async () => {
      response = await (kind === 'ws' ? this.ask(trader, words[0], words[1], params) : this.http(trader, kind, words[0], params));
      return response.status !== 200 || JSON.stringify(response).includes(text);
    });
    Object.assign(this.seen, Array.isArray(response.result) ? {} : response.result);
    return response;
  }

  async fix(trader, service, type, fields) {
    const name = `${trader} ${service}`;
    if (type === 'A' || this.lines.get(name)?.socket.closed) {
      this.lines.get(name)?.close();
      this.lines.delete(name);
    }
    const isNew = !this.lines.has(name), line = this.line(name, () => new FixLine(this.fixPort, trader, SERVICES[service]));
    if (isNew) {
      line.send('A', type === 'A' ? fields : ['98=0', '108=3600', '141=Y']);
      await poll(() => line.text || line.socket.closed);
    }
    if (type && type !== 'A') line.send(type, fields.map(field => field.replace('=now', `=${fixTime()}`)));
    const messages = await line.take();
    messages.flat().filter(field => /^37=\d/.test(field)).forEach(field => { this.seen.OrderID = field.slice(3); });
    return { messages };
  }

  async http(trader, method, path, params) {
    const query = new URLSearchParams(params), headers = {};
    if (this.operations.get(`${method} ${path}`)?.isSigned) {
      Object.entries({ recvWindow: TIMEOUT_MS, timestamp: Date.now() }).forEach(pair => query.append(...pair));
      query.append('signature', signature(trader, query.toString()));
      headers['X-MBX-APIKEY'] = `${trader}.api`;
    }
    const response = await fetch(`http://127.0.0.1:${this.jsonPort}${path}?${query}`, { method, headers });
    return { status: response.status, [response.ok ? 'result' : 'error']: await response.json() };
  }

  socket(trader, path) {
    return this.line(`${trader} ${path}`, () => new SocketLine(`ws://127.0.0.1:${this.jsonPort}${path}`));
  }

  async ask(trader, path, method, { signed, ...params }) {
    if (signed) {
      Object.assign(params, { apiKey: `${trader}.api`, recvWindow: TIMEOUT_MS, timestamp: Date.now() });
      params.signature = signature(trader, Object.keys(params).sort().map(name => `${name}=${params[name]}`).join('&'));
    }
    return this.socket(trader, path).ask(method, path.startsWith('/ws-') ? params : Object.keys(params));
  }

  async events(trader, path) {
    const line = this.socket(trader, path);
    await line.ask(path.startsWith('/ws-') ? 'session.status' : 'LIST_SUBSCRIPTIONS');
    return { events: line.events.splice(0) };
  }

  async first(trader, paths, released) {
    return Object.fromEntries(await Promise.all(paths.map(async (path, i) => {
      const line = this.socket(trader, path), name = `stream ${i + 1}`;
      await poll(() => line.events.length > 0 || line.isClosed(), !released ? 4_000 : released[name] ? TIMEOUT_MS : 0);
      return [name, line.events[0]];
    })));
  }
}
