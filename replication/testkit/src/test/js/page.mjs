// The console's page through a failover. ConsoleTest runs the sites, and kills or starts the leader on request.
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

async function hostileText() {
  const markup = '<img src=x onerror=alert(1)>';
  const state = await (await page.request.get(url + 'state')).text();
  await page.route('**/state*', route => route.fulfill({body: state.replaceAll(leader, markup)}));
  await shows('#sites td', markup);
  assert.equal(await page.locator('img').count(), 0);
  await page.route('**/state*', route => route.abort());
  await shows('#summary', 'The console does not respond.');
}

try {
  await page.goto(url);
  for (const step of [book, smoothness, failover, keyboardAndPhone, hostileText]) await step();
  assert.deepEqual(errors, []);
} catch (error) {
  await shoot('failed');
  throw error;
} finally {
  await browser.close();
}
