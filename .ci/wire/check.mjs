// Plays corpus.txt against a release and this build, step by step, and prints the differences that corrections.txt does
// not name: node check.mjs RELEASE RELEASED_JAR JAR CLASSES DIRECTORY JAVA_COMMAND...
import { existsSync, readFileSync } from 'node:fs';
import { differences, isRefusal } from './differences.mjs';
import { dictionary, operations } from './specifications.mjs';
import { Venue } from './venue.mjs';

const [release, releasedJar, jar, classes, directory, ...java] = process.argv.slice(2);
const linesOf = name => readFileSync(new URL(name, import.meta.url), 'utf8').replace(/\n +/g, ' ').split('\n')
  .filter(line => line && !line.startsWith('#'));
const api = operations(new URL('../../docs/reference/openapi.yaml', import.meta.url));
const fieldsOf = dictionary(jar);
const [samples, ...templates] = linesOf('corpus.txt').join('\n').split(/^== /m).map(text => text.trim().split('\n'));
const conversations = templates.flatMap(([title, ...steps]) => (title.split(': ')[1] ?? '').split(' ').map(value =>
  ({ name: `${title.split(': ')[0]} ${value}`.trim(), steps: steps.map(step => step.replaceAll('$each', value)) })));
const sample = Object.fromEntries(samples.join(' ').split(' ').map(word => word.split('=')));
const corrections = linesOf('corrections.txt').map(line => line.match(/^(\S+) \/(.*)\/ \S/))
  .filter(([, releases]) => releases.split(',').includes(release)).map(([, , pattern]) => ({ pattern: new RegExp(pattern), uses: 0 }));
const unexpected = new Map();
let market = 0, instance = 0, compared = 0, added = 0;

function valuesOf({ name, values }) {
  const found = values ?? sample[name]?.split('|');
  if (!found) throw new Error(`corpus.txt needs a sample of the parameter ${name}`);
  return found;
}

// Returns a request as it is, over its WebSocket method, and with each value of each parameter.
function jsonVariants(who, method, path, given) {
  const { parameters, socketMethod, isSigned } = api.get(`${method} ${path}`);
  const symbolOf = value => path.startsWith('/fapi') ? value.replace('$symbol', '$perpetual') : value;
  const base = { ...Object.fromEntries([...parameters.filter(each => each.isRequired).map(each => [each.name, valuesOf(each).at(-1)]),
    ...given.map(word => word.split('='))]) };
  const text = params => Object.entries(params).map(([name, value]) => ` ${name}=${symbolOf(value)}`).join('');
  const socket = path.startsWith('/fapi') ? '/ws-fapi/v1' : '/ws-api/v3';
  return [...new Set([
    `${who} ${method} ${path}${text(base)}`,
    ...socketMethod ? [`${who} ws ${socket} ${socketMethod}${text(base)}${isSigned ? ' signed=true' : ''}`] : [],
    ...parameters.flatMap(each => (each.name === 'interval' ? [] : valuesOf(each)).map(value => `${who} ${method} ${path}${text({ ...base, [each.name]: value })}`)),
  ])];
}

// Returns a message as it is, and with each value of each field that it lacks. The message must end with its groups.
function fixVariants(who, service, type, given) {
  const has = tag => given.some(field => field.startsWith(`${tag}=`));
  const optional = fieldsOf(type).filter(({ tag, group }) => !has(tag) && (!group || has(group)));
  const innermost = optional.findLast(({ group }) => group)?.group;
  return [given, ...optional.filter(({ group }) => !group || group === innermost).flatMap(({ group, values }) =>
    (type === 'D' ? values : [...new Set([values[0], values.at(-1)])].filter(Boolean))
      .map(fields => group ? [...given, ...fields] : [...fields, ...given])),
  ...(sample[`own-${type}`]?.split('|') ?? []).map(field => [field.replace(':', '='), ...given])]
    .map(fields => [who, service, type, ...fields].join(' '));
}

function routesOf(step) {
  const [, , method, path] = step.split(' ');
  return [...api.keys()].filter(route => new RegExp(`^${method} ${path}$`).test(route));
}

function variants(step) {
  const [, who, kind, target, ...given] = step.split(' ');
  return kind !== kind.toUpperCase() ? fixVariants(who, kind, target, given)
    : routesOf(step).flatMap(route => jsonVariants(who, ...route.split(' '), given));
}

// Returns whether the venues still have the same state.
async function play(venues, name, step) {
  const text = step.replace(/\$(symbol|perpetual|pair|stream|n)\b/g, (all, word) => ({
    symbol: `C${market}USD`, perpetual: `C${market}USD-PERP`, pair: `C${market}/USD`, stream: `c${market}usd`, n: instance })[word]);
  const old = await venues[0].play(text, market), response = await venues[1].play(text, market, old);
  if (process.env.WIRE_TRACE) console.log(text, JSON.stringify(old), JSON.stringify(response));
  compared++;
  added += isRefusal(old) && !isRefusal(response) ? 1 : 0;
  for (const difference of differences(old, response)) {
    const correction = corrections.find(({ pattern }) => pattern.test(`${name}: ${step} -> ${difference}`));
    const kind = difference.replace(/C\d+/g, 'C');
    if (correction) correction.uses++;
    else unexpected.set(kind, [...unexpected.get(kind) ?? [], `${name}: ${step}`]);
  }
  return step.startsWith('operator') ? !isRefusal(old) : isRefusal(old) === isRefusal(response) || / (GET|data) /.test(step);
}

async function playAll(venues, name, steps) {
  instance++;
  for (const step of steps) {
    if (step.startsWith('? ')) {
      for (const variant of variants(step)) await play(venues, name, variant);
    } else if (!await play(venues, name, step)) {
      return false;
    }
  }
  return true;
}

async function converse(venues, name, steps) {
  const at = steps.findIndex(step => step.startsWith('+ ')), varied = steps.findIndex(step => step.startsWith('* '));
  const expanded = steps.map(step => step.replace(/^\+ /, ''));
  const repeated = varied < 0 ? [] : variants(steps[varied]), first = at < 0 ? varied : at;
  market++;
  if (await playAll(venues, name, ['operator open', ...varied < 0 ? expanded : expanded.slice(0, first)])) {
    for (const variant of repeated) {
      await playAll(venues, name, expanded.with(varied, variant).slice(first));
      // Their reports are discarded, because one venue may have an order that the other has refused.
      await Promise.all(venues.map(async venue => {
        await venue.play('operator clear', market);
        if (venue.lines.has(`${10 * market} fix`)) await venue.play('ann fix', market);
      }));
    }
  }
  venues.forEach(venue => venue.disconnect());
}

const main = existsSync(`${classes}/FuturesVenue.class`) ? 'FuturesVenue' : 'SpotVenue';
const venues = await Promise.all([releasedJar, jar].map((each, i) =>
  new Venue().start([...java, '-cp', `${each}:${classes}`, main], `${directory}/${i}`, api)));
for (const { name, steps } of conversations) await converse(venues, name, steps);
await Promise.all(venues.map(venue => venue.stop()));

const unused = corrections.filter(({ uses }) => uses === 0);
const covered = conversations.flatMap(({ steps }) => steps.filter(step => /^[?*] /.test(step)).flatMap(routesOf));
const uncovered = [...api.keys()].filter(route => !covered.includes(route));
unexpected.forEach((steps, difference) => console.log(`DIFFERENT ${difference}\n  in ${steps.length} steps, such as ${steps[0]}`));
unused.forEach(({ pattern }) => console.log(`UNUSED correction ${pattern}`));
uncovered.forEach(route => console.log(`UNCOVERED route ${route}`));
console.log(`${release}: ${compared} steps; ${added} newly accepted; ${corrections.reduce((sum, { uses }) => sum + uses, 0)}`
  + ` listed corrections; ${unexpected.size} other differences`);
process.exit(unexpected.size + unused.length + uncovered.length === 0 ? 0 : 1);
