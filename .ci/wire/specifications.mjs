// Reads every request and optional field from the OpenAPI description and from the FIX dictionary.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';

const SIGNING = ['timestamp', 'recvWindow', 'signature'];
const VALUES_BY_TYPE = {
  LOCALMKTDATE: '20200102', MONTHYEAR: '202001', UTCTIMESTAMP: '20400102-03:04:05', CURRENCY: 'USD', COUNTRY: 'US',
  EXCHANGE: 'XNYS', STRING: 'x', MULTIPLEVALUESTRING: 'x', CHAR: 'x', BOOLEAN: 'N Y',
};

// Splits YAML into the entries of the mapping at an indentation.
function entries(text, indent) {
  return new Map(text.split(new RegExp(`^ {${indent}}(?=[^ ])`, 'm')).slice(1).map(entry => [entry.split(':')[0], entry]));
}

// Returns the operations by route, such as "GET /api/v3/ping".
export function operations(file) {
  const document = entries(readFileSync(file, 'utf8'), 0);
  const components = entries(document.get('components'), 2);
  const resolve = text => text.replace(/\$ref: '#\/components\/(\w+)\/(\w+)'/g,
    (reference, kind, name) => resolve(entries(components.get(kind), 4).get(name)));
  const parameter = text => ({
    name: text.match(/name: (\w+)/)[1],
    isRequired: text.includes('required: true'),
    values: text.includes('type: boolean') ? ['true', 'false'] : text.match(/enum: \[([^\]]*)/)?.[1].match(/[\w.]+/g),
  });
  return new Map([...entries(document.get('paths'), 2)].flatMap(([path, methods]) =>
    [...entries(methods, 4)].map(([method, text]) => [`${method.toUpperCase()} ${path}`, {
      isSigned: text.includes('security:'),
      socketMethod: text.match(/x-websocket-method: (\S+)/)?.[1],
      parameters: (entries(text, 6).get('parameters') ?? '').split(/^ {8}- /m).slice(1).map(resolve).map(parameter)
        .filter(({ name }) => !SIGNING.includes(name)),
    }])));
}

// Returns a function from a MsgType to its fields. Each is { tag, group, values }, where a value is a list of
// "tag=value" that can be added to the message, or to an entry of the group with that tag.
export function dictionary(jar) {
  const xml = execFileSync('unzip', ['-p', jar, 'io/everbook/gateway/fix/FIX44.xml'], { maxBuffer: 1 << 24 }).toString();
  const open = [{ children: [] }];
  for (const [, isEnd, kind, text, isEmpty] of xml.matchAll(/<(\/?)(\w+)([^>]*?)(\/?)>/g)) {
    const element = { kind, children: [], ...Object.fromEntries([...text.matchAll(/(\w+)="(.*?)"/g)].map(pair => pair.slice(1))) };
    if (isEnd) open.pop();
    else open.at(-1).children.push(element);
    if (!isEnd && !isEmpty) open.push(element);
  }
  const section = kind => open[0].children[0].children.find(child => child.kind === kind).children;
  const byName = kind => new Map(section(kind).map(child => [child.name, child]));
  const [definitions, components] = [byName('fields'), byName('components')];
  const flat = parent => parent.children.flatMap(child => child.kind === 'component' ? flat(components.get(child.name)) : [child]);

  function valuesOf(member, previous) {
    const { number, type, children } = definitions.get(member.name);
    if (member.kind === 'group') return [[`${number}=1`, ...valuesOf(flat(member)[0])[0]]];
    if (type === 'DATA') return [[`${definitions.get(previous.name).number}=1`, `${number}=x`]];
    const values = children.length > 0 ? children.map(value => value.enum) : (VALUES_BY_TYPE[type] ?? '1').split(' ');
    return type === 'LENGTH' ? [] : values.map(value => [`${number}=${value}`]);
  }

  const fieldsOf = (parent, group) => flat(parent).flatMap((member, i, all) => {
    const tag = definitions.get(member.name).number;
    return [{ tag, group, values: valuesOf(member, all[i - 1]) }, ...member.kind === 'group' ? fieldsOf(member, tag) : []];
  });
  return type => fieldsOf(section('messages').find(message => message.msgtype === type));
}
