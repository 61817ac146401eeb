// A group member on KafkaJS; see group-member.ts. No other client knows KafkaJS's assignor, so a mixed group would
// reject it.
import { AssignerProtocol, Kafka, logLevel, type PartitionAssigner } from 'kafkajs';
import { kafkaJsSecurity } from '../secured.ts';

const SESSION_MS = 6000;
/** The coordinator receives a heartbeat up to this long before its response arrives. */
const RESPONSE_DELAY_MS = 500;

const [bootstrap, groupId, topic] = process.argv.slice(2) as [string, string, string];
const printAt = (at: number, ...event: unknown[]) => process.stdout.write(`${at} ${event.join(' ')}\n`);
const print = (...event: unknown[]) => printAt(Date.now(), ...event);

/** A range assignor that is compatible with those of other clients. */
const range: PartitionAssigner = ({ cluster }) => ({
  name: 'range',
  version: 0,
  protocol: ({ topics }) => ({
    name: 'range',
    metadata: AssignerProtocol.MemberMetadata.encode({ version: 0, topics, userData: Buffer.alloc(0) }),
  }),
  async assign({ members, topics }) {
    const ids = members.map(({ memberId }) => memberId).sort();
    const assignments = ids.map((memberId) => ({ memberId, partitions: {} as Record<string, number[]> }));
    for (const name of topics) {
      const partitions = cluster
        .findTopicPartitionMetadata(name)
        .map(({ partitionId }) => partitionId)
        .sort((a, b) => a - b);
      const [share, extra] = [Math.floor(partitions.length / ids.length), partitions.length % ids.length];
      for (const [i, { partitions: assigned }] of assignments.entries())
        assigned[name] = partitions.splice(0, share + (i < extra ? 1 : 0));
    }
    return assignments.map(({ memberId, partitions }) => ({
      memberId,
      memberAssignment: AssignerProtocol.MemberAssignment.encode({
        version: 0,
        assignment: partitions,
        userData: Buffer.alloc(0),
      }),
    }));
  },
});

const kafka = new Kafka({
  brokers: bootstrap.split(','),
  ...kafkaJsSecurity(),
  logLevel: logLevel.NOTHING,
  retry: { retries: 100, maxRetryTime: 1000 },
});
const consumer = kafka.consumer({
  groupId,
  sessionTimeout: SESSION_MS,
  heartbeatInterval: 1000,
  partitionAssigners: [range],
});
let owned: number[] = [];
/** When the member last acted as the owner: its assignment, or its last record since then. */
let lastOwnedAt = Date.now();
const revoke = (at = Date.now()) => {
  if (owned.length > 0) printAt(at, 'revoked', owned.join());
  owned = [];
};
// After an error KafkaJS waits for its fetches, 5 s for an idle one, and sends no heartbeat. A failed coordinator
// causes two errors.
let isSilent = false;
const silence = setTimeout(() => {
  isSilent = true;
  print('silent');
}, SESSION_MS - RESPONSE_DELAY_MS);
const onHeartbeat = () => {
  if (isSilent) print('heard');
  isSilent = false;
  silence.refresh();
};
consumer.on(consumer.events.HEARTBEAT, onHeartbeat);
consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
  onHeartbeat();
  // After some errors KafkaJS rejoins without an event. In that case its ownership ended with its last record.
  revoke(lastOwnedAt);
  owned = payload.memberAssignment[topic] ?? [];
  lastOwnedAt = Date.now();
  printAt(lastOwnedAt, 'assigned', owned.join());
});
consumer.on(consumer.events.REBALANCING, () => revoke());
await consumer.connect();
await consumer.subscribe({ topic, fromBeginning: true });
await consumer.run({
  // If a rejoin fails, KafkaJS delivers batches of revoked partitions again. It must not commit those that are skipped.
  eachBatchAutoResolve: false,
  eachBatch: async ({ batch: { partition, messages }, resolveOffset }) => {
    if (!owned.includes(partition)) return;
    print('read', partition, messages[0]!.offset, messages.at(-1)!.offset);
    resolveOffset(messages.at(-1)!.offset);
    lastOwnedAt = Date.now();
  },
});
process.stdin.once('data', async () => {
  // KafkaJS delivers no more batches from here on, but leaving may take longer than its session timeout.
  setImmediate(() => revoke());
  await consumer.disconnect();
  revoke();
  process.exit(0);
});
