// A worker of the scenario `workers-killed`: `killed-worker.ts run|stream BOOTSTRAP NAME SLOT`. It prints its history as JSON lines.
import { subscribe } from 'node:diagnostics_channel';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  type ConsumerRecord,
  connect,
  NonRetriableError,
  type ProcessMessage,
  type RecordOf,
  type RunTransaction,
  text,
  topic,
} from '@moldau/client';
import { printLine } from '../../kit/programs/print-line.ts';
import type { HistoryEvent } from './events.ts';
import { partitionName } from './history-log.ts';
import { DEAD_LETTERS, isPoison, isUndecodable, RUN_GROUP, STREAM_GROUP } from './killed-worker-names.ts';
import { COPIES, INPUT } from './topics.ts';

const TIMEOUT_MS = 300;
const [kind, bootstrap, name, slot] = process.argv.slice(2) as [string, string, string, string];

const input = topic(INPUT, {
  value: {
    encode: text.encode,
    decode(content: Buffer): string {
      if (isUndecodable(String(content))) throw new Error('the value is malformed');
      return String(content);
    },
  },
});
const client = await connect({ bootstrap, autoCommitIntervalMs: 50, maxPollRecords: 20 });
let attempts = 0;
await (kind === 'run' ? copyInTransactions() : finishInAnyOrder());

/** Half of the workers handle batches. */
function copyInTransactions(): Promise<void> {
  subscribe('tracing:moldau:process:start', (message) => {
    for (const record of (message as ProcessMessage).records) printReceived(RUN_GROUP, record);
  });
  const consumer = client.consumer({ group: RUN_GROUP, topics: [input], from: 'beginning' });
  const options = { transactionalId: `run-${slot}`, retries: 1, timeoutMs: TIMEOUT_MS, deadLetterTopic: DEAD_LETTERS };
  return slot === '0'
    ? consumer.run({ ...options, handle: (record, { tx }) => copy([record], tx) })
    : consumer.run({ ...options, handleBatch: copy });
}

/** An attempt counts as a transaction, so the checker reports the output of one that failed as an aborted read. */
async function copy(records: readonly RecordOf<typeof input>[], tx: RunTransaction): Promise<void> {
  const transaction = `${name}/t${attempts++}`;
  for (const { partition, offset, value: original } of records) {
    const [to, value] = [{ topic: COPIES, partition }, `${transaction}/${partition}@${offset}`];
    const copyOf = { group: RUN_GROUP, value: original };
    print({ type: 'send', client: name, partition: partitionName(to), value, transaction, copyOf });
    tx.send({ ...to, value });
  }
  const luck = Math.random();
  const hasPoison = records.some(({ value }) => isPoison(value));
  if (!hasPoison && luck >= 0.05) return await sleep(luck * 4);
  print({ type: 'end', transaction, outcome: 'aborted' });
  if (hasPoison) throw new NonRetriableError('the record is poison');
  if (luck >= 0.003) throw new Error('a temporary failure');
  await sleep(3 * TIMEOUT_MS); // It returns normally, long after its timeout.
}

/** A record counts as received only when it is finished, so the checker reports a commit that passes an unfinished one. */
async function finishInAnyOrder(): Promise<void> {
  const consumer = client.consumer({ group: STREAM_GROUP, topics: [INPUT], from: 'beginning' });
  await pipeline(consumer.stream(), async (records: AsyncIterable<ConsumerRecord>) => {
    const running = new Set<Promise<void>>();
    for await (const record of records) {
      const work: Promise<void> = sleep(Math.random() < 0.05 ? 500 : Math.random() * 20).then(() => {
        printReceived(STREAM_GROUP, record);
        consumer.commitLater(record);
        running.delete(work);
      });
      if (running.add(work).size >= 16) await Promise.race(running);
    }
  });
}

/** Retries and concurrent stages see records in any order, which `assign` allows. */
function printReceived(group: string, record: ConsumerRecord): void {
  const partition = partitionName(record);
  print({ type: 'assign', client: name, partition });
  print({ type: 'poll', client: name, group, partition, records: [[record.offset, String(record.value)]] });
}

function print(event: HistoryEvent): void {
  printLine(JSON.stringify(event));
}
