// Usage: node connectors.mjs import|require import|require BOOTSTRAP DATABASE_URL. The first word loads the SDK, and the
// second the library. It prints the files that were loaded, and what a source of its own and one for PostgreSQL gave.
import assert from 'node:assert/strict';
import { createRequire, registerHooks } from 'node:module';

const files = [];
registerHooks({
  load(url, context, next) {
    if (url.startsWith('file:')) files.push(url);
    return next(url, context);
  },
});
const loaders = { import: (name) => import(name), require: createRequire(import.meta.url) };
const [sdk, library, bootstrap, connection] = process.argv.slice(2);
const { CodecError, connect, json, MoldauError, nullable, topic } = await loaders[sdk]('moldau');
const { postgresSource, runSink, runSource, sendOutbox } = await loaders[library]('moldau/connectors');

await using client = await connect({ bootstrap });

/** Resolves to the first value that gets from the source to a sink. */
async function firstValue(kind, sourceOf) {
  const name = `${kind}_${process.pid}`;
  const values = topic(name, { key: json(), value: nullable(json()) });
  await client.admin.createTopic({ name, partitions: 1 });
  const stop = new AbortController();
  const { signal } = stop;
  const write = async ({ records }) => records.length > 0 && stop.abort(records[0].value);
  await Promise.all([
    runSource(client, name, sourceOf(values), { signal }),
    runSink(client, `${name}_sink`, [values], { write }, { signal }),
  ]).finally(() => stop.abort());
  return signal.reason;
}

const own = await firstValue('own', (values) => ({
  async *read() {
    yield { records: [{ topic: values, key: 1, value: 'tea' }], position: 1 };
  },
}));
const captured = await firstValue('captured', (values) =>
  postgresSource({ connection, tables: { 'public.drinks': values } }),
).catch((error) => error.message);

await assert.rejects(runSource(client, 'typo', { async *read() {} }, { misspelled: true }), MoldauError);
const unencodable = { topic: topic('numbers', { value: json() }), value: 1n };
await assert.rejects(sendOutbox({ query: assert.fail }, unencodable), CodecError);
process.stdout.write(JSON.stringify({ own, captured, files }));
