// The applications of the scenario `idle-applications`. Each writes the numbers that it is given to its output topic.
// Those that could continue with a new random transactional id have an `instanceId`, so that they depend on their own.
import { setTimeout as sleep } from 'node:timers/promises';
import {
  type Cluster,
  type ConsumerOptions,
  type ConsumerRecord,
  json,
  type Producer,
  text,
  topic,
} from '@moldau/client';
import { runSink, runSource, type Source } from '@moldau/connectors';
import { scheduler, topology } from '@moldau/processing';

interface Names {
  /** That of its group and its transactional id. */
  readonly name: string;
  readonly input: string;
  readonly output: string;
  readonly stateDir: string;
}

interface Application {
  give(producer: Producer, number: number): Promise<unknown>;
  /** Resolves when the signal has aborted. It may be called again, with another client. */
  run(client: Cluster, signal: AbortSignal): Promise<void>;
}

export interface ApplicationKind {
  readonly name: string;
  readonly needsMoldau?: boolean;
  create(names: Names, client: Cluster): Application | Promise<Application>;
}

const POLL_MS = 200;
const instanceId = 'only';

/** An application that reads its numbers from its input topic. */
function reading({ input }: Names, run: Application['run']): Application {
  return { run, give: (producer, number) => producer.send({ topic: input, key: 'number', value: String(number) }) };
}

function subscription({ name, input }: Names, isMember: boolean): ConsumerOptions {
  const source = isMember ? { topics: [input] } : { assignments: [{ topic: input, partition: 0 }] };
  return { group: name, ...source, from: 'beginning' };
}

/** Its idempotent producer is idle too. */
function copier(client: Cluster, { output }: Names) {
  const producer = client.producer();
  return async ({ value }: ConsumerRecord) => void (await producer.send({ topic: output, value }));
}

const consumers = [true, false].flatMap((isMember): ApplicationKind[] => {
  const role = isMember ? 'member' : 'assigned';
  const loop = (enableAutoCommit: boolean): ApplicationKind => ({
    name: `${role}-${enableAutoCommit ? 'automatic' : 'manual'}`,
    create: (names) =>
      reading(names, async (client, signal) => {
        const copy = copier(client, names);
        const consumer = client.consumer({ ...subscription(names, isMember), enableAutoCommit, signal });
        for await (const record of consumer) {
          await copy(record);
          if (!enableAutoCommit) await consumer.commit();
        }
      }),
  });
  const transactions: ApplicationKind = {
    name: `${role}-transactions`,
    create: (names) =>
      reading(names, async (client, signal) => {
        const producer = client.producer({ transactionalId: names.name });
        const consumer = client.consumer({ ...subscription(names, isMember), enableAutoCommit: false, signal });
        for await (const { value } of consumer)
          await producer.transaction((tx) => {
            void tx.send({ topic: names.output, value });
            tx.commit(consumer);
          });
      }),
  };
  const run: ApplicationKind = {
    name: `${role}-run`,
    create: (names) =>
      reading(names, (client, signal) =>
        client.consumer(subscription(names, isMember)).run({
          transactionalId: names.name,
          signal,
          handle: ({ value }, { tx }) => void tx.send({ topic: names.output, value }),
        }),
      ),
  };
  return [loop(true), loop(false), transactions, run];
});

const queue: ApplicationKind = {
  name: 'queue',
  needsMoldau: true,
  async create(names, { admin }) {
    const options = { group: names.name, topics: [names.input] };
    await admin.createQueue(options);
    return reading(names, (client, signal) =>
      client.queue({ ...options, signal }).run({ handle: copier(client, names) }),
    );
  },
};

/** It writes its count of the earlier records, so it must keep its state too. */
const counter: ApplicationKind = {
  name: 'topology',
  create: (names) =>
    reading(names, (client, signal) => {
      const codecs = { key: text, value: json<number>() };
      const application = topology(names.name);
      application
        .stream(topic(names.input, codecs))
        .process('count', {
          state: json<number>(),
          handle: (_, { state = 0 }) => ({ state: state + 1, output: [state] }),
        })
        .to(topic(names.output, codecs));
      return application.run(client, { stateDir: names.stateDir, instanceId, signal });
    }),
};

const jobs: ApplicationKind = {
  name: 'scheduler',
  async create({ name, output, stateDir }, admin) {
    const requests = scheduler(name);
    await requests.createTopics(admin);
    return {
      give: (producer, number) =>
        requests.schedule(producer, { id: `job ${number}`, delayMs: 0, record: { topic: output, value: `${number}` } }),
      run: (client, signal) => scheduler(name).run(client, { stateDir, instanceId, signal }),
    };
  },
};

const source: ApplicationKind = {
  name: 'source',
  create({ name, output }) {
    let count = 0;
    const numbers: Source<number> = {
      topics: [output],
      async *read({ position = 0, signal }) {
        for (let next = position; ; next++) {
          while (next >= count) await sleep(POLL_MS, undefined, { signal });
          yield { records: [{ topic: output, value: String(next) }], position: next + 1 };
        }
      },
    };
    return {
      give: async () => count++,
      run: (client, signal) => runSource(client, name, numbers, { instanceId, signal }),
    };
  },
};

/** Without `open`, it continues at the offset of its group. */
const sink: ApplicationKind = {
  name: 'sink',
  create: (names) =>
    reading(names, (client, signal) => {
      const copy = copier(client, names);
      const write = async ({ records }: { readonly records: readonly ConsumerRecord[] }) => {
        for (const record of records) await copy(record);
      };
      return runSink(client, names.name, [names.input], { write }, { signal });
    }),
};

export const applicationKinds: readonly ApplicationKind[] = [...consumers, queue, counter, jobs, source, sink];
