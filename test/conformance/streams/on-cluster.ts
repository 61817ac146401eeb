import assert from 'node:assert/strict';
import { join } from 'node:path';
import { connect } from '@moldau/client';
import { SeededRandom } from '@moldau/test-kit';
import { BackgroundProgram } from '../../kit/programs/background-program.ts';
import { until } from '../../kit/until.ts';
import type { TestContext } from '../conformance-test.ts';
import { type CaseStep, CLOSING } from './cases.ts';
import { topics, topologyOf } from './run-case.ts';
import { streamsProgram } from './streams-program.ts';

const PARTITIONS = 6;
const RECORDS = 3_000;
const HOUR_MS = 3_600_000;
const WINDOW = { type: 'window', sizeMs: 200, advanceMs: 200, graceMs: 50, emit: 'final' } as const;
const STEPS: CaseStep[] = [{ type: 'keyBy' }, WINDOW];
/** A repartition makes records late in Kafka Streams, so its windows stay open, and the last update of each counts. */
const KAFKA_STEPS: CaseStep[] = [{ type: 'keyBy' }, { ...WINDOW, graceMs: HOUR_MS, emit: 'updates' }];

/** Both libraries repartition the same topic, and must find the same windows. */
export async function compareOnCluster({ cluster, reference }: TestContext): Promise<string> {
  for (const { name } of [topics.left, topics.expected, topics.actual])
    await reference.createTopic(name, { partitions: PARTITIONS });
  await using client = await connect({ bootstrap: cluster.bootstrap });
  await client.producer().sendMany(inputFrom(Date.now() - HOUR_MS));
  const read = async ({ name }: { name: string }) =>
    (await reference.readCommitted(name)).map(({ key, value }) => `${key}@${value}`.split(' '));
  const compare = async () => {
    const updates = await until('Kafka Streams has emitted an update for each record', async () => {
      const found = await read(topics.expected);
      return found.length >= RECORDS + PARTITIONS && found.filter(([, first]) => first !== CLOSING.value);
    });
    const expected = [...new Map(updates.map((update) => [update[0], update])).values()];
    const actual = await until(`Moldau has emitted ${expected.length} windows`, async () => {
      const found = await read(topics.actual);
      return found.length >= expected.length && found;
    });
    assert.deepEqual(actual.sort(), expected.sort());
    assert.equal(actual.flatMap(([, ...values]) => values).length, RECORDS);
    return `${RECORDS} records in ${actual.length} windows`;
  };
  const directory = join(cluster.directory, 'oracle');
  const words = [...(await streamsProgram('Oracle.java')), directory, cluster.bootstrap, JSON.stringify(KAFKA_STEPS)];
  const kafkaStreams = new BackgroundProgram('java', words, `${directory}.log`);
  const ending = new AbortController();
  const options = { stateDir: `${directory}-moldau`, idleMs: Number.POSITIVE_INFINITY, signal: ending.signal };
  try {
    const [note] = await Promise.all([compare().finally(() => ending.abort()), topologyOf(STEPS).run(client, options)]);
    return note;
  } finally {
    await kafkaStreams.stop();
  }
}

/** The records are out of order within the grace, and each partition ends with a closing record. */
function inputFrom(start: number) {
  const random = new SeededRandom(1);
  return Array.from({ length: RECORDS + PARTITIONS }, (_, index) => {
    const { value, time } =
      index < RECORDS ? { value: String(index + 1), time: index - random.integer(WINDOW.graceMs + 1) } : CLOSING;
    return { topic: topics.left, partition: index % PARTITIONS, key: value, value, timestamp: start + time };
  });
}
