// The console's page through a failover. OperatorViewsTest runs the sites, and kills or starts the leader on request.
// Without a leader's name, only the layout is checked.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {writeFileSync} from 'node:fs';
import {chromium} from 'playwright-core';

const [url, shots, leader] = process.argv.slice(2);
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? execFileSync('sh', ['-c', 'command -v chromium']).toString().trim(),
  args: ['--disable-gpu', '--disable-quic', '--disable-background-networking', '--disable-component-update']});
const page = await browser.newPage({viewport: {width: 1200, height: 900}});
const errors = [];
page.on('pageerror', error => errors.push(error.message));
page.on('console', message => /Content Security/.test(message.text()) && errors.push(message.text()));
page.setDefaultTimeout(40_000);
const shows = (selector, hasText) => page.locator(selector, {hasText}).first().waitFor({state: 'attached'});
const shoot = name => page.screenshot({path: `${shots}/${name}.png`, fullPage: true});

async function book() {
  await shows('#summary', `${leader} is the leader. The cluster can tolerate one member failure.`);
  await shows('#concerns', 'None.');
  await shows('#bids tbody tr:nth-child(100)');
  await shows('#asks tbody tr:nth-child(100)');
  await shows('#trades tbody tr');
  await shows('#latencyUs-now', /\d/);
}

// The times are only reported, and only a stall fails: the browser shares its CPUs with three sites.
async function smoothness() {
  const seen = await page.evaluate(() => new Promise(done => {
    const frames = [];
    let redraws = 0;
    new MutationObserver(() => redraws++).observe(document.getElementById('bids'), {subtree: true, childList: true});
    requestAnimationFrame(function frame(now) {
      frames.push(now);
      if (now - frames[0] < 3000) return requestAnimationFrame(frame);
      const gaps = frames.slice(1).map((at, i) => at - frames[i]).sort((a, b) => a - b);
      done({frames: frames.length, redraws, medianMs: gaps[gaps.length >> 1], longestMs: gaps.at(-1)});
    });
  }));
  writeFileSync(`${shots}/smoothness.json`, JSON.stringify(seen));
  assert.ok(seen.redraws > 1, 'the book is not updated');
}

async function failover() {
  console.log('KILL');
  await shows('#concerns', `${leader} does not respond.`);
  await shows('#concerns', 'One more member failure will stop the exchange.');
  await shows('#failovers tbody tr');
  assert.notEqual(await page.locator('#failovers td').nth(1).textContent(), leader);
  assert.equal(await page.locator('#map .LEADER').count(), 1);
  await shows('#bids tbody tr:nth-child(90)');
  await shoot('failover');
  console.log('START');
}

async function keyboardAndPhone() {
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await page.getByRole('button', {name: 'Pause updates', pressed: true}).waitFor();
  await page.keyboard.press('Enter');
  await page.getByLabel('Instrument').selectOption('2');
  await page.locator('#bids tbody tr').first().waitFor({state: 'detached'});
  await page.getByLabel('Instrument').selectOption('1');
  await shows('#concerns', 'None.');
  await page.emulateMedia({colorScheme: 'dark'});
  await page.setViewportSize({width: 375, height: 700});
  await shoot('phone');
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= 375), 'a phone must scroll sideways');
}

// Runs in the page. Returns the labels that leave their frame, or that touch another label or a circle.
function misplaced() {
  const boxes = selector => [...document.querySelectorAll(selector)]
    .map(node => ({node, text: node.textContent || 'a circle', box: node.getBoundingClientRect()}));
  const isInside = (a, b) => a.left >= b.left && a.right <= b.right && a.top >= b.top && a.bottom <= b.bottom;
  const overlap = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
  const marks = boxes('#map :is(text, circle)');
  return [
    ...[...marks, ...boxes('section > table td')]
      .filter(it => !isInside(it.box, it.node.closest('svg, section').getBoundingClientRect()))
      .map(it => `${it.text} is clipped`),
    ...marks.flatMap((a, i) => marks.slice(i + 1).filter(b => overlap(a.box, b.box))
      .map(b => `${a.text} overlaps ${b.text}`))];
}

async function checkLabels(name) {
  for (const width of [375, 1200]) {
    await page.setViewportSize({width, height: 900});
    assert.deepEqual(await page.evaluate(misplaced), [], `${name} at ${width} px`);
    if (!leader) await shoot(`${name}-${width}`);
  }
}

async function layout() {
  await shows('#summary', 'is the leader.');
  await shows('#map text', / ms$/);
  await shows('#hosts td', /^\d+\.\d+\.\d+$/);
  await shows('#hosts td', /iB$/);
  await checkLabels(`sites-${await page.locator('#map circle').count()}`);
}

// Larger exchanges, made from the real state, with long names and long round trips.
async function largerLayouts() {
  const state = await (await page.request.get(url + 'state')).json();
  state.gateways = [{address: '127.0.0.100:9871', state: 'not recognised', connections: 1200, sequence: 1_234_567_890}];
  for (const count of [3, 4, 5, 7]) {
    const names = Array.from({length: count}, (_, i) => `aws-ap-northeast-${i}-of-${count}`);
    const sites = names.map((name, i) => ({...state.sites[0], name,
      role: i === 0 ? 'LEADER' : i < Math.max(3, count - 2) ? 'FOLLOWER' : 'STANDBY',
      roundTripsUs: Object.fromEntries(names.filter(peer => peer !== name).map(peer => [peer, 288_800]))}));
    await page.route('**/state*', route => route.fulfill({json: {...state, sites, leader: names[0]}}));
    await shows('#sites td', names[0]);
    await checkLabels(`${count} sites`);
  }
}

async function hostileText() {
  const markup = '<img src=x onerror=alert(1)>';
  const state = JSON.stringify({...await (await page.request.get(url + 'state')).json(),
    market: {instruments: [1], symbols: [leader]},
    gateways: [{address: leader, state: 'ready', connections: 12,
      requests: {orders: 40, p99Us: 2500, rejections: 3, reasons: [{name: leader, count: 3}]}}],
    historyWriters: [{address: leader, state: 'lagging', lagMs: 7000}],
    recovery: {drillAgeMs: 7_200_000, drillSite: leader}});
  await page.route('**/state*', route => route.fulfill({body: state.replaceAll(leader, markup)}));
  for (const place of ['#sites td', '#hosts td', '#gateways td', '#instrument option']) await shows(place, markup);
  await shows('#requests td', markup);
  await shows('#writers td', '7,000');
  await shows('#recovery td', `2 h ago, on ${markup}`);
  assert.equal(await page.locator('img').count(), 0);
  await page.route('**/state*', route => route.abort());
  await shows('#summary', 'The console does not respond.');
}

try {
  await page.goto(url);
  const steps = leader ? [book, layout, smoothness, failover, keyboardAndPhone, largerLayouts, hostileText] : [layout];
  for (const step of steps) {
    console.error(`${step.name} begins at ${Math.round(process.uptime())} s`);
    await step();
  }
  assert.deepEqual(errors, []);
} catch (error) {
  await shoot('failed');
  throw error;
} finally {
  await browser.close();
}
