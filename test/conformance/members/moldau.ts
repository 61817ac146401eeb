// A group member on Moldau's SDK, which uses the consumer protocol (KIP-848); see group-member.ts.
import { connect, type TopicPartition } from '@moldau/client';
import { sdkSecurity } from '../secured.ts';

const [bootstrap, group, topic] = process.argv.slice(2) as [string, string, string];
const print = (...event: unknown[]) => process.stdout.write(`${Date.now()} ${event.join(' ')}\n`);
const printPartitions = (event: string) => (partitions: readonly TopicPartition[]) =>
  void print(event, partitions.map(({ partition }) => partition).join());

const ending = new AbortController();
process.stdin.once('data', () => ending.abort());
const client = await connect({ bootstrap, ...sdkSecurity() });
const consumer = client.consumer({
  group,
  topics: [topic],
  from: 'beginning',
  maxPollRecords: 50,
  signal: ending.signal,
  onAssigned: printPartitions('assigned'),
  onRevoked: printPartitions('revoked'),
  onLost: printPartitions('revoked'),
});
for await (const records of consumer.batches()) {
  for (const [partition, some] of Map.groupBy(records, (record) => record.partition))
    print('read', partition, some[0]!.offset, some.at(-1)!.offset);
  await consumer.commit().catch(({ error }) => print('uncommitted', error)); // the next owner reads the records again
}
await client.close();
process.exit(0); // standard input is still open
