// The tests of test/integration/client that cannot run over Kafka's protocol, each with its reason. The only valid
// reasons are a feature of Moldau and a documented difference of Apache Kafka.

/** Moldau's own Kafka port, or a version of Apache Kafka. */
export const targets = ['kafka-port', '4.4.0', '3.9.1'] as const;
export type Target = (typeof targets)[number];

export interface Skip {
  readonly on: readonly Target[];
  readonly file: string;
  /** The titles of the skipped tests. Without them the whole file is left out. */
  readonly tests?: readonly string[];
  readonly reason: string;
}

const apacheKafka = ['4.4.0', '3.9.1'] as const;
const queues = { on: targets, reason: 'Only Moldau has queues.' };
const transactions = { on: ['3.9.1'], reason: 'Transactions need transaction.version=2, which 3.9 lacks.' } as const;

export const skips: readonly Skip[] = [
  {
    on: targets,
    file: 'blocked-worker.slow.test.ts',
    reason: 'Only Moldau keeps the session of a member whose event loop is blocked.',
  },
  {
    ...queues,
    file: 'examples.slow.test.ts',
    tests: ['a queue shares one partition between workers, and a slow or invalid job holds up no other'],
  },
  {
    ...queues,
    file: 'shutdown-in-outage.test.ts',
    tests: ["a queue's run ends within 30 s, and reports the result that no broker has confirmed"],
  },
  {
    on: targets,
    file: 'typed-topics.slow.test.ts',
    tests: ['a typed topic stands for its name in the admin calls that only Moldau serves'],
    reason: 'The calls for replicas, elections, ACLs, queues and quotas need gRPC.',
  },
  {
    on: targets,
    file: 'features.test.ts',
    tests: ['doctor warns of finalized features and dynamic settings that have no effect'],
    reason: '`moldau doctor` needs gRPC.',
  },
  {
    on: apacheKafka,
    file: 'assignors.test.ts',
    tests: ['copartitioned gives a member the same partitions of two topics'],
    reason: 'Only Moldau has the assignor copartitioned.',
  },
  { on: apacheKafka, file: 'features.test.ts', reason: "It tests the features of Moldau's controller." },
  { on: apacheKafka, file: 'regions.slow.test.ts', reason: "It tests how Moldau's broker sends a backlog." },
  { on: apacheKafka, file: 'foreign-broker.slow.test.ts', reason: "It tests how a client finds Moldau's gRPC." },
  { on: apacheKafka, file: 'quotas.slow.test.ts', reason: 'It sets and reads quotas with calls that need gRPC.' },
  {
    on: apacheKafka,
    file: 'complete-lists.slow.test.ts',
    reason: 'It needs the console, and the calls for ACLs and reassignments.',
  },
  ...['isolated-node.slow.test.ts', 'recreated-topic.slow.test.ts'].map((file) => ({
    on: apacheKafka,
    file,
    reason: 'It isolates a node of Moldau, which confirms its leadership before it responds.',
  })),
  { ...transactions, file: 'exactly-once.test.ts' },
  { ...transactions, file: 'mixed-records.test.ts' },
  { ...transactions, file: 'named-offsets.test.ts' },
  { ...transactions, file: 'partial-results.test.ts' },
  { ...transactions, file: 'read-committed.test.ts' },
  { ...transactions, file: 'transactional-run.slow.test.ts' },
  { ...transactions, file: 'transactions.slow.test.ts' },
  { ...transactions, file: 'word-count.slow.test.ts' },
  {
    ...transactions,
    file: 'dead-letters.test.ts',
    tests: ['a typed topic can be created and receive the dead letters, and a handler learns of its last attempt'],
  },
  {
    ...transactions,
    file: 'shutdown-in-outage.test.ts',
    tests: ['output', 'commit'].map(
      (what) => `a transactional run ends within 30 s, and reports its unconfirmed ${what} as unknown`,
    ),
  },
  {
    ...transactions,
    file: 'tracing.test.ts',
    tests: [
      'each request has one trace through both topics, although the records share a transaction',
      'a batch links to the traces of its records',
    ],
  },
  {
    ...transactions,
    file: 'typed-topics.slow.test.ts',
    tests: ['a transactional run carries a large id exactly, and both kinds of tx.send warn of a job option'],
  },
];
