// Sends a record, receives it in a group, and prints the protocol, the record and the files of the package that were loaded.
// Arguments: `import` or `require`, the package, the options of `connect` as JSON, and the name of a new topic.
import { createRequire, registerHooks } from 'node:module';
import { fileURLToPath } from 'node:url';

const [load, name, options, topic] = process.argv.slice(2);
const files = new Set();
registerHooks({
  load(url, context, next) {
    if (/\/lib\/[^/]+js$/.test(url) && url.includes(`/node_modules/${name}/`)) files.add(fileURLToPath(url));
    return next(url, context);
  },
});
const { connect, MoldauError } = load === 'import' ? await import(name) : createRequire(import.meta.url)(name);

async function main() {
  const client = await connect(JSON.parse(options));
  await client.admin.createTopic({ name: topic, partitions: 1 });
  await client.producer().send({ topic, value: 'drop' });
  const [record] = await client.consumer({ group: topic, topics: [topic], from: 'beginning' }).poll();
  await client.close();
  return { protocol: client.protocol, value: String(record.value), files: [...files] };
}

const result = await main().catch((error) => ({
  error: error instanceof MoldauError ? error.error : 'not a MoldauError',
  message: error.message,
}));
process.stdout.write(JSON.stringify(result));
