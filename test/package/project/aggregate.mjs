// Usage: node aggregate.mjs import|require import|require. The first loads the SDK, and the second the library.
import assert from 'node:assert/strict';
import { globSync, mkdtempSync } from 'node:fs';
import { createRequire } from 'node:module';

const loaders = { import: (name) => import(name), require: createRequire(import.meta.url) };
const [loadSdk, loadLibrary] = process.argv.slice(2).map((way) => loaders[way]);
const { json, MoldauError, text, topic } = await loadSdk('moldau');
const { startCluster } = await loadSdk('moldau/testing');
const { topology } = await loadLibrary('moldau/processing');

const [amounts, sums] = ['amounts', 'sums'].map((name) => topic(name, { key: text, value: json() }));
function summing() {
  const app = topology('summing');
  app
    .stream(amounts)
    .aggregate('sum', { state: json(), initial: () => 0, add: (sum, amount) => sum + amount })
    .to(sums);
  return app;
}

await using cluster = await startCluster({ brokers: 1 });
const client = await cluster.client();
await client.admin.createTopics([amounts, sums].map(({ name }) => ({ name, partitions: 1 })));
const producer = client.producer();
for (const value of [1, 2, 3]) await producer.send({ topic: amounts, key: 'a', value });

const stateDir = mkdtempSync('state-');
const stop = new AbortController();
const running = summing().run(client, { stateDir, signal: stop.signal });
let records = [];
while (records.length < 3) records = await cluster.records(sums);
const rejects = (options, message) =>
  assert.rejects(
    async () => summing().run(client, options),
    (error) => error instanceof MoldauError && message.test(error.message),
  );
await rejects({ stateDir }, /is in use/);
await rejects({ stateDir, misspelled: true }, /misspelled/);
stop.abort();
await running;
assert.equal(globSync(`${stateDir}/*/*.mdb`).length, 1);
process.stdout.write(records.map(({ value }) => value).join(' '));
