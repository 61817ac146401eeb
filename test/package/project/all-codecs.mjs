// Produces one record with each codec, consumes them in a group, and prints the codecs whose records came back unchanged.
// Arguments: the options of `connect` as JSON, and the name of a new topic. It has no top-level await, so it bundles as CommonJS.
import { connect } from '@moldau/client';

const CODECS = ['gzip', 'snappy', 'lz4', 'zstd'];

async function main(options, topic) {
  const client = await connect(JSON.parse(options));
  await client.admin.createTopic({ name: topic, partitions: 1 });
  for (const codec of CODECS)
    await client.producer({ compressionType: codec }).send({ topic, key: codec, value: codec.repeat(50_000) });
  const received = [];
  for await (const { key, value } of client.consumer({ group: topic, topics: [topic], from: 'beginning' })) {
    received.push(String(value) === String(key).repeat(50_000) ? String(key) : `damaged ${key}`);
    if (received.length === CODECS.length) break;
  }
  await client.close();
  process.stdout.write(`${received.join()}\n`);
}

main(...process.argv.slice(2));
