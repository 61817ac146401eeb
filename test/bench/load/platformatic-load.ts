// The unthrottled actions of load-program.ts, through @platformatic/kafka.
import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { pathToFileURL } from 'node:url';
import { job, type NumberedRecord, runJob, senderOfLists } from './load-program.ts';

/** The part of the library that is used. It is not in the workspace, so its types are unavailable. */
interface Library {
  readonly Producer: new (options: object) => { send(options: object): Promise<unknown> };
  readonly Consumer: new (options: object) => { consume(options: object): Promise<Readable> };
}

const SENDS_AT_A_TIME = 4;

const { entryPoint, bootstrap, topic, settings } = job;
const library = (await import(pathToFileURL(entryPoint).href)) as Library;
const options = { clientId: 'bench', bootstrapBrokers: bootstrap.split(',') };

await runJob({
  async sender() {
    const [acks, idempotent] = [settings.get('acks') === 'all' ? -1 : 1, settings.get('enable.idempotence') === 'true'];
    const producer = new library.Producer({ ...options, acks, idempotent });
    return senderOfLists((messages) => producer.send({ messages }), SENDS_AT_A_TIME);
  },
  /** The library's record stream needs a group. */
  async read(take) {
    const consumer = new library.Consumer({ ...options, groupId: `bench-${process.pid}` });
    const stream = await consumer.consume({ topics: [topic], mode: 'earliest', autocommit: false });
    stream.on('data', ({ partition, value }: NumberedRecord) => take(partition, value));
    await once(stream, 'end');
  },
});
