// Usage: node schemas.mjs import|require import|require. The first loads the SDK, and the second the library.
import assert from 'node:assert/strict';
import { createRequire } from 'node:module';
import { z } from 'zod';

const loaders = { import: (name) => import(name), require: createRequire(import.meta.url) };
const [loadSdk, loadLibrary] = process.argv.slice(2).map((way) => loaders[way]);
const { MoldauError, topic } = await loadSdk('moldau');
const { startCluster } = await loadSdk('moldau/testing');
const { schemaRegistry } = await loadLibrary('moldau/schemas');

await using cluster = await startCluster({ brokers: 1, schemaRegistry: true });
const url = cluster.schemaRegistryUrl;
const client = await cluster.client();
await client.admin.createTopic({ name: 'names', partitions: 1 });
const send = (value) => client.producer().send({ topic: topic('names', { value }), value: 'Ann' });
const schemas = schemaRegistry({ url });
assert.throws(() => schemaRegistry({ url, misspelled: true }), MoldauError);
const secure = schemaRegistry({ url: url.replace('http:', 'https:'), sslTruststoreLocation: 'missing.pem' });
await assert.rejects(send(secure.json(z.string())), /missing\.pem/);

for (const create of [() => schemas.json(z.string()), () => schemas.avro('string', { subject: 'avro' })]) {
  await send(create());
  process.stdout.write(`${await create().decode((await cluster.records('names')).at(-1).value)}\n`);
}

try {
  const { StringValueSchema } = process.env.NODE_PATH ? loaders.require('@bufbuild/protobuf/wkt') : {};
  process.stdout.write(`${schemas.protobuf(StringValueSchema).decode(Buffer.from('\n\x03Bob')).value}\n`);
} catch (error) {
  assert(error instanceof MoldauError, error);
  process.stdout.write(`${error.hint ?? error.message}\n`);
}
