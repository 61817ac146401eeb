// Starts a new request of the Kafka protocol, by creating its schema, table row, handler and test:
//
//   node scripts/bootstrap.js node scripts/new-api.ts 29 security 'Lists access control entries.'
//
// The fields come from the definitions in Kafka's jars. The first run downloads those, as the conformance tests do.

import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  type PublishedField,
  type PublishedMessage,
  publishedMessages,
  range,
} from '../test/kit/clients/published-messages.ts';

const root = join(import.meta.dirname, '..');
const messages = join(root, 'packages/kafka-protocol/src/messages');
const table = join(root, 'packages/kafka-protocol/src/apis.ts');
const handlers = join(root, 'packages/broker/src/api');
const subjects = ['records', 'groups', 'share', 'transactions', 'cluster', 'security'];

if (import.meta.main) await main(process.argv.slice(2));

async function main([key, subject = '', meaning]: readonly string[]): Promise<void> {
  if (key === undefined || meaning === undefined || !subjects.includes(subject))
    fail(`usage: new-api.ts KEY ${subjects.join('|')} 'What it does.'`);
  const published = await publishedMessages('kafka-clients');
  const find = (type: string) => published.find((message) => message.apiKey === Number(key) && message.type === type);
  const [request, response] = [find('request'), find('response')];
  if (request === undefined || response === undefined) fail(`Kafka has no request ${key}`);

  const name = apiName(request);
  const file = kebabCase(name);
  const written = [
    write(join(messages, `${key.padStart(2, '0')}-${file}.ts`), messageFile(request, response, meaning)),
    write(join(handlers, subject, `${file}.ts`), handlerFile(name, meaning)),
    write(join(handlers, subject, `${file}.test.ts`), handlerTest(name)),
  ];
  writeFileSync(table, withRows(readFileSync(table, 'utf8'), messageNames()));
  spawnSync(process.execPath, ['scripts/bootstrap.js', 'biome', 'check', '--write', ...written, table], { cwd: root });
  console.log(`${written.join('\n')}\nnow list ${camelCase(name)}(broker) in packages/broker/src/api/api-handlers.ts`);
}

function fail(what: string): never {
  console.error(what);
  process.exit(1);
}

function write(path: string, text: string): string {
  if (existsSync(path)) fail(`${path} exists`);
  writeFileSync(path, text);
  return path;
}

/** Constant and file of every message, in the order of the keys. */
function messageNames(): (readonly [constant: string, file: string])[] {
  const files = readdirSync(messages).filter((file) => /^\d+-.*\.ts$/.test(file));
  files.sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10));
  return files.map((file) => {
    const [, constant] = /export const (\w+) = defineApi/.exec(readFileSync(join(messages, file), 'utf8')) ?? [];
    return [constant ?? fail(`${file} defines no api`), file];
  });
}

/** The text of apis.ts with one import and one row per message. */
export function withRows(text: string, names: readonly (readonly [constant: string, file: string])[]): string {
  const imports = names.map(([constant, file]) => `import { ${constant} } from './messages/${file}';\n`).join('');
  const rows = names.map(([constant]) => `  ${constant},\n`).join('');
  return text
    .replace(/(import \{ \w+ \} from '\.\/messages\/.*';\n)+/, () => imports)
    .replace(/(export const apis = \{\n)[^}]*/, (_, head) => head + rows);
}

function handlerFile(name: string, meaning: string): string {
  const constant = camelCase(name);
  return `import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';

/** ${meaning} */
export function ${constant}(broker: ApiBroker): ApiHandler<'${constant}'> {
  return apiHandler('${constant}', (request, context, reply) => {
    reply({});
  });
}
`;
}

function handlerTest(name: string): string {
  return `import { test } from 'vitest';\n\ntest.todo('${name} behaves as in Kafka');\n`;
}

/** The file of a message, in the words of schema.ts; the formatter does the rest. */
export function messageFile(request: PublishedMessage, response: PublishedMessage, meaning: string): string {
  const name = apiName(request);
  const [min, max] = range(request.validVersions);
  const flexible = request.flexibleVersions === 'none' ? [] : [Math.max(min, range(request.flexibleVersions)[0])];
  const definition = `/** ${meaning} */
export const ${camelCase(name)} = defineApi({
  key: ${request.apiKey},
  name: '${name}',
  versions: [${min}, ${max}],
  ${flexible.map((from) => `flexibleFrom: ${from},`).join('')}
  request: ${struct(request.fields, request, [min, max])},
  response: ${struct(response.fields, response, [min, max])},
});
`;
  const words = new Set(definition.match(/\b[a-z]+\d*(?=\()/g));
  words.delete('defineApi');
  return `import { defineApi } from '../api.ts';
import { ${[...words].sort().join(', ')} } from '../schema.ts';

${definition}`;
}

type Versions = readonly [min: number, max: number];

function struct(fields: readonly PublishedField[], message: PublishedMessage, within: Versions): string {
  const lines = fields.flatMap((field) => {
    const [min, max] = range(field.versions ?? field.taggedVersions);
    const versions: Versions = [Math.max(min, within[0]), Math.min(max, within[1])];
    return versions[0] > versions[1]
      ? []
      : [`${camelCase(field.name)}: ${fieldWords(field, message, within, versions)}`];
  });
  return `{ ${lines.join(', ')} }`;
}

function fieldWords(field: PublishedField, message: PublishedMessage, within: Versions, versions: Versions): string {
  const item = field.type.replace('[]', '');
  const shared = message.commonStructs?.find((candidate) => candidate.name === item);
  const inner = field.fields ?? shared?.fields;
  const options = optionWords(field, within, versions);
  const given = options === '' ? '' : `{ ${options} }`;
  if (inner === undefined && item === field.type) return `${item}(${given})`;
  const content = inner === undefined ? `${item}()` : struct(inner, message, versions);
  return `${item === field.type ? 'struct' : 'array'}(${[content, given].filter(Boolean).join(', ')})`;
}

function optionWords(field: PublishedField, within: Versions, versions: Versions): string {
  const [nullableFrom] = range(field.nullableVersions);
  const standard = field.type === 'string' && field.default !== 'null' ? `'${field.default}'` : field.default;
  const options = [
    versions[0] > within[0] && `from: ${versions[0]}`,
    versions[1] < within[1] && `to: ${versions[1]}`,
    nullableFrom <= versions[0] ? 'nullable: true' : nullableFrom <= versions[1] && `nullableFrom: ${nullableFrom}`,
    field.default !== undefined && `default: ${standard}`,
    field.ignorable && 'ignorable: true',
    field.tag !== undefined && `tag: ${field.tag}`,
  ];
  return options.filter(Boolean).join(', ');
}

function apiName(request: PublishedMessage): string {
  return request.name.replace(/Request$/, '');
}

function camelCase(name: string): string {
  return name.charAt(0).toLowerCase() + name.slice(1);
}

function kebabCase(name: string): string {
  return name.replace(/(?<=[a-z\d])[A-Z]/g, (letter) => `-${letter}`).toLowerCase();
}
