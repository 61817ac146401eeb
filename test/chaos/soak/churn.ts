import type { Cluster, MoldauError } from '@moldau/client';
import { TIMEOUT_MS } from './monitor.ts';
import { TIERED } from './settings.ts';
import type { Finish, Soak } from './workload.ts';

const PERIOD_MS = 5000;
const CONFIGS = [{}, { 'cleanup.policy': 'compact' }, { ...TIERED, 'remote.copy.interval.ms': '1000' }];

/** Uses a new connection, topic, transactional id, consumer group and share group every few seconds, and deletes them. */
export function startChurn(soak: Soak): Finish {
  let [begun, completed] = [0, 0];
  soak.monitor.progress.watch('churn', () => completed);
  return soak.monitor.repeat('churn', PERIOD_MS, async () => {
    await useNewNames(soak, begun++);
    completed++;
  });
}

/** Deletes the groups and topics that have this prefix. */
export async function deleteAll({ admin }: Cluster, prefix: string): Promise<void> {
  const groups = (await admin.listGroups()).map(({ group }) => group).filter((name) => name.startsWith(prefix));
  if (groups.length > 0) throwUnless('GROUP_ID_NOT_FOUND', await admin.deleteGroups(groups));
  const topics = (await admin.metadata()).topics.map(({ name }) => name).filter((name) => name.startsWith(prefix));
  if (topics.length > 0) throwUnless('UNKNOWN_TOPIC_OR_PARTITION', await admin.deleteTopics(topics));
}

async function useNewNames({ nodes, monitor }: Soak, number: number): Promise<void> {
  const name = `churn-${number}`;
  const check = (reader: string, value: unknown) => {
    if (String(value) !== name) throw new Error(`the ${reader} of ${name} has received ${value}`);
  };
  await using owner = new AsyncDisposableStack();
  const client = await nodes.connect(owner, 'churn');
  await monitor.retry(`${name} is created`, async () => {
    const topic = { name, partitions: 1, configs: CONFIGS[number % CONFIGS.length]! };
    throwUnless('TOPIC_ALREADY_EXISTS', await client.admin.createTopics([topic]));
  });
  await monitor.retry(`${name} is written`, async () => {
    await using producer = client.producer({ transactionalId: name });
    await producer.transaction((tx) => tx.send({ topic: name, key: name, value: name }));
  });
  // Every other consumer group is left to expire, as all transactional ids are.
  const group = number % 2 === 0 ? name : `abandoned-${number}`;
  const consumer = client.consumer({ group, topics: [name], from: 'beginning' });
  check('consumer', (await consumer.poll({ timeoutMs: TIMEOUT_MS }))[0]?.value);
  await consumer.close();
  const shared = { group: `${name}-queue`, topics: [name] };
  await monitor.retry(`${name} has a queue`, () => client.admin.createQueue({ ...shared, deadLetterTopic: null }));
  const queue = client.queue(shared);
  for await (const job of queue) {
    check('queue', job.record.value);
    await job.ack().catch((error: MoldauError) => throwUnless('INVALID_RECORD_STATE', [{ error }]));
    break;
  }
  await queue.close();
  await monitor.retry(`${shared.group} is deleted`, () =>
    client.admin
      .deleteQueue(shared.group)
      .catch((error: MoldauError) => throwUnless('GROUP_ID_NOT_FOUND', [{ error }])),
  );
  await monitor.retry(`${name} is deleted`, () => deleteAll(client, 'churn-'));
}

function throwUnless(expected: string, results: readonly { readonly error?: MoldauError | undefined }[]): void {
  for (const { error } of results) if (error !== undefined && error.error !== expected) throw error;
}
