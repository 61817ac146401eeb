// Runs the classes behind Kafka's kafka-producer-perf-test.sh and kafka-consumer-perf-test.sh.
import { writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { javaOptions } from '../../kit/clients/java.ts';
import { cachedFolder } from '../../kit/installation.ts';
import { runProgram } from '../../kit/run-program.ts';
import { everydayProgram } from './everyday-load.ts';
import type { Stream } from './load.ts';

type Target = Pick<Stream, 'bootstrap' | 'topic'>;

const TIMEOUT_MS = 600_000;

/** Produces keyed records with the values of the everyday load and the Java client's defaults. Returns records/s. */
export async function producerPerfTest({ bootstrap, topic }: Target, records: number, codec: string): Promise<number> {
  const output = await runTool('ProducerPerformance', {
    'bootstrap-server': bootstrap,
    topic,
    'num-records': records,
    throughput: -1,
    'payload-file': await payloadFile(),
    'key-distribution': 'random',
    'record-key-range': 2 ** 16,
    'command-property': `compression.type=${codec}`,
  });
  // The tool counts only acknowledged records, and its last line covers the whole run.
  const [, sent, rate] = /^(\d+) records sent, ([\d.]+) records\/sec.* 99\.9th/m.exec(output) ?? [];
  if (Number(sent) !== records) throw new Error(`kafka-producer-perf-test did not send ${records} records: ${output}`);
  return Number(rate);
}

/** Consumes the topic in a new group, and rejects unless it receives this many records. Returns records/s after the join. */
export async function consumerPerfTest({ bootstrap, topic }: Target, records: number): Promise<number> {
  const output = await runTool('ConsumerPerformance', {
    'bootstrap-server': bootstrap,
    topic,
    group: topic,
    'num-records': records,
  });
  const column = columnsOf(output);
  if (column('data.consumed.in.nMsg') !== records)
    throw new Error(`kafka-consumer-perf-test did not receive ${records} records: ${output}`);
  return column('fetch.nMsg.sec');
}

/** Reads `records` committed records from the start of partition 0. Returns a line with the offset and the key of each. */
export async function consoleConsumer({ bootstrap, topic }: Target, records: number): Promise<string[]> {
  const printed = ['offset=true', 'key=true', 'value=false'].flatMap((part) => [
    '--formatter-property',
    `print.${part}`,
  ]);
  const from = { partition: 0, offset: 'earliest', 'isolation-level': 'read_committed' };
  const options = { 'bootstrap-server': bootstrap, topic, ...from, 'max-messages': records };
  const output = await runTool('consumer.ConsoleConsumer', options, printed);
  return [...output.matchAll(/^Offset:(\d+)\t(.*)$/gm)].map(([, offset, key]) => `${offset} ${key}`);
}

/** The first offset of partition 0 at or after this time. */
export async function offsetAtTime({ bootstrap, topic }: Target, time: number): Promise<number> {
  const output = await runTool('GetOffsetShell', { 'bootstrap-server': bootstrap, topic, partitions: 0, time });
  return Number(/:0:(\d+)$/m.exec(output)?.[1]);
}

/** Reads the last two lines with commas, which hold the names and the values. */
function columnsOf(output: string): (name: string) => number {
  const [names = [], values = []] = output
    .split('\n')
    .filter((line) => line.includes(', '))
    .slice(-2)
    .map((line) => line.split(', '));
  return (name) => Number(values[names.indexOf(name)]);
}

async function runTool(
  name: string,
  options: Readonly<Record<string, string | number>>,
  more: readonly string[] = [],
): Promise<string> {
  const words = Object.entries(options).flatMap(([option, value]) => [`--${option}`, String(value)]);
  const command = ['-Duser.language=en', ...(await javaOptions()), `org.apache.kafka.tools.${name}`, ...words, ...more];
  return String(await runProgram('java', command, { timeoutMs: TIMEOUT_MS }));
}

async function payloadFile(): Promise<string> {
  const program = await everydayProgram();
  const folder = await cachedFolder(`${basename(dirname(program))}-values`, async (fresh) =>
    writeFileSync(join(fresh, 'values'), await runProgram(program, ['-print-values'])),
  );
  return join(folder, 'values');
}
