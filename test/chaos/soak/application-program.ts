// The soak's queue worker, its topology or its client of a former SDK, as `ApplicationProcesses` runs them.
import { type ConnectOptions, json, text, topic } from '@moldau/client';
import { topology } from '@moldau/processing';
import { applicationSpec, connectApplication } from '../kit/application.ts';
import { inOrder, positionIn, TICK_MS, valueAt, WINDOW } from './oracles.ts';

export interface ApplicationSpec {
  readonly kind: 'worker' | 'topology' | 'former';
  readonly sdkUrl: string | undefined;
  readonly credentials: ConnectOptions;
  readonly stateDir: string;
  readonly startedAt: number;
}

const RETRY_EVERY = 100;
/** No partition counts as idle during a fault, so no record is late. */
const IDLE_MS = 3_600_000;

const { kind, sdkUrl, stateDir, startedAt } = applicationSpec<ApplicationSpec>();
await using client = await connectApplication(sdkUrl && (await import(sdkUrl)));

if (kind === 'former') {
  const [producer, oracle] = [client.producer(), inOrder()];
  for await (const records of client.consumer({ topics: ['ledger'], from: 'beginning' }).batches()) {
    for (const record of records) oracle.take(record);
    await Promise.all(records.map(({ partition, value }) => producer.send({ topic: 'former', partition, value })));
  }
} else if (kind === 'worker') {
  const producer = client.producer();
  await client.queue({ group: 'workers', topics: ['jobs'] }).run({
    concurrency: 16,
    async handle({ partition, offset, value }, { attempt }) {
      if (String(value) !== valueAt(partition, offset)) throw new Error('the job has a wrong value');
      if (offset % RETRY_EVERY === 0 && attempt === 1) throw new Error('the first attempt fails on purpose');
      await producer.send({ topic: 'done', value: `${partition} ${offset}` });
    },
  });
} else {
  const sizeMs = WINDOW * TICK_MS;
  const sum = { state: json<number>(), initial: () => 0 };
  const app = topology('sums');
  app
    .stream(topic('events', { value: text }), {
      time: (value) => startedAt - (startedAt % sizeMs) + positionIn(value)[1] * TICK_MS,
    })
    .keyBy('partition', (value) => String(positionIn(value)[0]))
    .window('window', { ...sum, sizeMs, add: (total, value) => total + positionIn(value)[1] })
    .aggregate('total', { ...sum, add: (total, { value }) => total + value })
    .map((total, { key }) => `${key} ${total}`)
    .to(topic('totals', { key: text, value: text }));
  await app.run(client, { stateDir, idleMs: IDLE_MS, commitIntervalMs: 1000 });
}
