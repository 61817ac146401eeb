// The unthrottled modes of kafka-load.c, through @platformatic/kafka. The first argument is the library's path.
import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { pathToFileURL } from 'node:url';
import type { LoadResult } from './load.ts';
import { parseArguments, startClocks } from './load-program.ts';

/** The part of the library that is used. It is not in the workspace, so its types are unavailable. */
interface Library {
  readonly Producer: new (options: object) => { send(options: object): Promise<unknown> };
  readonly Consumer: new (options: object) => { consume(options: object): Promise<Readable> };
}

/**
 * The library has no linger, so each `send` is one request. Smaller requests cost it more, and a batch must stay below
 * 1 MB.
 */
const SEND_BYTES = 4_000_000;
const SENDS_AT_A_TIME = 4;

const [entryPoint = '', ...args] = process.argv.slice(2);
const { action, bootstrap, topic, partitions, bytes, records, amount, settings } = parseArguments(args);
const library = (await import(pathToFileURL(entryPoint).href)) as Library;
const options = { clientId: 'bench', bootstrapBrokers: bootstrap.split(',') };

const result = action === 'produce' ? await produce(amount) : await consume(amount);
process.stdout.write(`${JSON.stringify(result)}\n`, () => process.exit(0));

async function produce(seconds: number): Promise<LoadResult> {
  const acks = new Map(settings).get('acks') === 'all' ? -1 : 1;
  const producer = new library.Producer({ ...options, acks });
  let number = 0;
  const next = () => ({ topic, partition: records.partitionOf(number), value: records.value(number++) });
  const send = (length: number) => producer.send({ messages: Array.from({ length }, next) });
  await send(partitions);
  const clocks = startClocks();
  const end = performance.now() + seconds * 1000;
  const keepSending = async () => {
    while (performance.now() < end) await send(Math.ceil(SEND_BYTES / bytes));
  };
  await Promise.all(Array.from({ length: SENDS_AT_A_TIME }, keepSending));
  return { records: number, ...clocks() };
}

/** The library's record stream needs a group. The clocks start when it has joined. */
async function consume(expected: number): Promise<LoadResult> {
  const consumer = new library.Consumer({ ...options, groupId: topic });
  const stream = await consumer.consume({ topics: [topic], mode: 'earliest', autocommit: false });
  const clocks = startClocks();
  let read = 0;
  stream.on('data', ({ partition, value }: { partition: number; value: Buffer }) => {
    records.expectNext(partition, value);
    if (++read === expected) stream.emit('all');
  });
  await once(stream, 'all');
  return { records: read, ...clocks() };
}
