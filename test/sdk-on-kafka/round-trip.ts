// A user's program. For each set of options in its argument it sends a record and reads it in a group. It never calls
// `process.exit`, so it ends only if the clients release everything.
import { type ConnectOptions, connect } from '@moldau/client';

async function roundTrip({ token, ...options }: ConnectOptions): Promise<string> {
  const client = await connect({ ...options, ...(token !== undefined && { token: async () => String(token) }) });
  const topic = `trip-${crypto.randomUUID()}`;
  await client.admin.createTopic({ name: topic, partitions: 1 });
  await client.producer().send({ topic, value: 'tea' });
  const { promise, resolve } = Promise.withResolvers<string>();
  const consumer = client.consumer({ group: topic, topics: [topic], from: 'beginning' });
  const run = consumer.run({ handle: ({ value }) => resolve(`${client.protocol} ${value}`) });
  await Promise.race([promise, run]);
  await client.close();
  return await promise;
}

async function main(): Promise<void> {
  for (const options of JSON.parse(process.argv[2]!)) console.log(await roundTrip(options).catch(String));
  const closedAt = performance.now();
  process.once('exit', () => console.log(performance.now() - closedAt < 4000 ? 'exits' : 'lingers'));
}

void main();
