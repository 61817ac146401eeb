// Apache Kafka's tools configure users and quotas, and a Java producer is throttled to its quota.
import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from '@moldau/client';
import type { AdapterSession } from '../kit/clients/adapter-session.ts';
import { java, startJava } from '../kit/clients/java.ts';
import type { ConformanceTest, Step, TestContext } from './conformance-test.ts';
import { runTool, type ToolRun } from './tool-test.ts';

const TOPIC = 'quota-tools';
const LIMIT = 1_000_000;
const RECORD_BYTES = 1000;
const TOLERANCE = 0.05;

function configs(words: string, api: string, prints: RegExp): ToolRun {
  return { command: `kafka-configs ${words}`, main: 'ConfigCommand', api, prints };
}

const [alice, greedy, address] = [
  'users --entity-name alice',
  'clients --entity-name greedy',
  'ips --entity-name 10.0.0.7',
].map((entity) => `--entity-type ${entity}`);
const UPDATED = /Completed updating/;

const before: readonly ToolRun[] = [
  configs(
    `--alter ${alice} --add-config SCRAM-SHA-256=[iterations=8192,password=one],SCRAM-SHA-512=[password=two]`,
    'AlterUserScramCredentials',
    UPDATED,
  ),
  configs(
    `--alter ${alice} --add-config consumer_byte_rate=2048,request_percentage=12.5`,
    'AlterClientQuotas',
    UPDATED,
  ),
  configs(
    `--describe ${alice}`,
    'DescribeUserScramCredentials',
    /'alice' are (?=.*consumer_byte_rate=2048\.0)(?=.*request_percentage=12\.5).*\n.*'alice' are SCRAM-SHA-256=iterations=8192, SCRAM-SHA-512=iterations=4096/,
  ),
  configs(`--alter ${alice} --delete-config SCRAM-SHA-256`, 'AlterUserScramCredentials', UPDATED),
  configs(
    '--describe --entity-type users',
    'DescribeUserScramCredentials',
    /'alice' are SCRAM-SHA-512=iterations=4096\n/,
  ),
  configs(
    `--alter ${alice} --entity-type clients --entity-default --add-config producer_byte_rate=7`,
    'AlterClientQuotas',
    UPDATED,
  ),
  configs(
    '--describe --entity-type users --entity-type clients',
    'DescribeClientQuotas',
    /user-principal 'alice', the default client-id are producer_byte_rate=7\.0/,
  ),
  configs(`--alter ${address} --add-config connection_creation_rate=5`, 'AlterClientQuotas', UPDATED),
  configs('--describe --entity-type ips', 'DescribeClientQuotas', /ip '10\.0\.0\.7' are connection_creation_rate=5\.0/),
  configs(`--alter ${greedy} --add-config producer_byte_rate=${LIMIT}`, 'AlterClientQuotas', UPDATED),
];

const after: readonly ToolRun[] = [
  configs(`--alter ${greedy} --delete-config producer_byte_rate`, 'AlterClientQuotas', UPDATED),
  configs('--describe --entity-type clients', 'DescribeClientQuotas', /^(?!.*greedy)/s),
];

/** `seconds` is how long the throttled producer runs. */
export function quotaTools(seconds: number): ConformanceTest {
  return {
    name: 'quota-tools',
    install: () => java.install(),
    async begin(context) {
      const session = await startJava();
      await context.reference.createTopic(TOPIC, { partitions: 1 });
      const stepOf = (run: ToolRun): Step => ({
        scenario: run.command,
        apis: [run.api!],
        run: () => runTool(session, run, context.cluster),
      });
      const throttled = {
        scenario: `kafka-producer-perf-test keeps to its quota for ${seconds} s`,
        apis: ['Produce'],
        run: () => checkThrottling(session, context, seconds),
      };
      return { steps: [...before.map(stepOf), throttled, ...after.map(stepOf)], end: () => session.close() };
    },
  };
}

/** Measures the throughput by the growth of the log end offset, so that the producer's startup time is excluded. */
async function checkThrottling(session: AdapterSession, { cluster }: TestContext, seconds: number): Promise<string> {
  await using client = await connect({ bootstrap: cluster.bootstrap, clientId: 'honest' });
  await client.admin.createTopic({ name: `${TOPIC}-beside`, assignment: [await replicasOfTopic()] });
  const options = `--topic ${TOPIC} --num-records ${(seconds * LIMIT) / RECORD_BYTES} --record-size ${RECORD_BYTES} --throughput -1`;
  const words = [
    ...options.split(' '),
    '--command-property',
    'client.id=greedy',
    '--bootstrap-server',
    cluster.bootstrap,
  ];
  let isOver = false;
  const ran = session.tool('ProducerPerformance', words).finally(() => {
    isOver = true;
  });
  ran.catch(() => {}); // a failure is reported below
  const unthrottled = client.producer({ lingerMs: 0 });
  const waits: number[] = [];
  const seen: { at: number; records: number }[] = [];
  while (!isOver) {
    const began = performance.now();
    await unthrottled.send({ topic: `${TOPIC}-beside`, value: Buffer.alloc(RECORD_BYTES) });
    waits.push(performance.now() - began);
    const [end] = await client.admin.listOffsets([{ topic: TOPIC, partition: 0, at: 'end' }]);
    seen.push({ at: performance.now(), records: end!.offset });
    await sleep(50);
  }
  const { exit, output } = await ran;
  if (exit !== 0) throw new Error(`exit ${exit}: ${output.slice(-1000)}`);
  // Skip the initial burst that the quota allows.
  const steady = seen.filter(({ records }) => records * RECORD_BYTES > 2 * LIMIT && records < seen.at(-1)!.records);
  const [first, last] = [steady[0]!, steady.at(-1)!];
  const share = ((last.records - first.records) * RECORD_BYTES * 1000) / (last.at - first.at) / LIMIT;
  const reported = Number([...output.matchAll(/([\d.]+) records\/sec/g)].at(-1)?.[1]) * RECORD_BYTES;
  const accounts = (await client.admin.quotaUse()).map(({ entity }) => entity.clientId);
  const median = waits.sort((a, b) => a - b)[waits.length >> 1]!;
  const note = `${(100 * share).toFixed(1)} % of its quota, ${((100 * reported) / LIMIT).toFixed(1)} % by its own count from the start; another client's send took ${median.toFixed(1)} ms at the median, ${waits.at(-1)!.toFixed(0)} ms at most`;
  if (Math.abs(share - 1) > TOLERANCE || accounts.join() !== 'greedy')
    throw new Error(`${note}; accounts: ${accounts}`);
  return note;

  async function replicasOfTopic(): Promise<number[]> {
    const { topics } = await client.admin.metadata({ topics: [TOPIC] });
    return topics[0]!.partitions[0]!.replicas;
  }
}
