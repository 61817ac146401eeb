// Counts the words of a topic, each exactly once: the counts of a batch and the place behind it are committed together or not at
// all. Whoever adds up the counts of a word has its number, whatever died meanwhile. Start as many as you like, each with an --id.
//
//   node docs/sdk/examples/word-count.ts --bootstrap 127.0.0.1:9092 --in web --out counts --id 1
//
// With --kills it lets two of them work on a cluster of `moldau up`, kills them, its leaders, coordinators and controllers, and
// compares what comes out with a direct count:
//
//   node docs/sdk/examples/word-count.ts --bootstrap 127.0.0.1:9092 --dir data --in web --out counts --kills 20
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { connect } from '@moldau/client';
import { killAndCompare } from './word-count-trial.ts';

const text = (value: string) => ({ type: 'string', default: value }) as const;
const { values: options } = parseArgs({
  options: {
    bootstrap: text('127.0.0.1:9092'),
    in: text('web'),
    out: text('counts'),
    id: text('1'),
    batch: text('500'),
    pause: text('0'),
    dir: text('data'),
    kills: text('0'),
    seed: text('1'),
  },
});

if (options.kills !== '0') await killAndCompare(options);
else await countWords();

async function countWords(): Promise<void> {
  const client = await connect({ bootstrap: options.bootstrap });
  const producer = client.producer({ transactionalId: `${options.out}-${options.id}`, transactionTimeoutMs: 10_000 });
  const group = `${options.out} of ${options.in}`;
  const consumer = client.consumer({ group, topics: [options.in], from: 'beginning', maxPollRecords: +options.batch });
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => client.close());

  for await (const records of consumer.batches()) {
    const counts = new Map<string, number>();
    for (const { value } of records)
      for (const word of String(value).match(/\w+/g) ?? []) counts.set(word, (counts.get(word) ?? 0) + 1);
    const headers = [['transaction', randomUUID()]] as const; // only to tell them apart afterwards
    const counted = producer.transaction(async (tx) => {
      for (const [key, count] of counts) tx.send({ topic: options.out, key, value: `${count}`, headers });
      tx.commit(consumer, records);
      await sleep(Number(options.pause)); // for those who want to see it open
    });
    // What was aborted comes again, unless another one has taken over the id.
    await counted.catch((error) => {
      if (error.error === 'PRODUCER_FENCED') throw error;
      console.error(`again: ${error.message}`);
    });
  }
}
