import assert from 'node:assert/strict';
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { ConnectWorkers } from '../../kit/connect/connect-workers.ts';
import { debeziumConfig, debeziumJars, EVENT_ROUTER } from '../../kit/connect/debezium.ts';
import { bundleProgram } from '../../kit/programs/bundle-program.ts';

const HEAP_MB = 256;

/** By default Debezium polls every 500 ms, and its producer sends batches of 16 KiB. */
const DEBEZIUM_TUNING = {
  'poll.interval.ms': 5,
  'max.batch.size': 8_192,
  'max.queue.size': 16_384,
  'producer.override.batch.size': 512 * 1024,
};

/** One connector for the tables `orders` and `outbox` of a database. */
export interface Capture {
  readonly name: string;
  readonly url: string;
  /** The topic for `orders`. */
  readonly changes: string;
  /** The topic for outbox events. */
  readonly events: string;
}

/** A process that outlives its connectors, so that its start and its JIT's warm-up are not measured. */
export interface Contender extends AsyncDisposable {
  readonly name: 'Moldau' | 'Debezium';
  readonly pid: number;
  start(capture: Capture): Promise<unknown>;
  throwIfFailed(capture: Capture): Promise<void>;
  /** May resolve before the connector has released its slot. */
  stop(capture: Capture): Promise<unknown>;
}

export async function startSourceWorker({ directory, bootstrap }: ProcessCluster): Promise<Contender> {
  await bundleProgram(join(import.meta.dirname, 'worker.ts'), directory);
  const execArgv = [`--max-old-space-size=${HEAP_MB}`, ...(process.env.WORKER_FLAGS?.split(' ') ?? [])];
  const worker = fork(join(directory, 'worker.mjs'), [bootstrap], { execArgv });
  const exited = once(worker, 'exit');
  return {
    name: 'Moldau',
    pid: worker.pid!,
    start: async (capture) => worker.send(capture),
    throwIfFailed: async () => assert(worker.connected, 'the process of the source has ended'),
    stop: async () => worker.send('stop'),
    async [Symbol.asyncDispose]() {
      if (worker.connected) worker.disconnect();
      await exited;
    },
  };
}

export async function startDebezium(cluster: ProcessCluster): Promise<Contender> {
  await using onFailure = new AsyncDisposableStack();
  const workers = onFailure.use(new ConnectWorkers());
  await workers.start(cluster, await debeziumJars(), { count: 1, jvmOptions: [`-Xmx${HEAP_MB}m`, '-XX:+UseSerialGC'] });
  onFailure.move();
  return {
    name: 'Debezium',
    pid: workers.pids[0]!,
    start({ name, url }) {
      const config = debeziumConfig(url, name, ['public.orders', 'public.outbox']);
      return workers.createConnector(name, { ...config, ...EVENT_ROUTER, ...DEBEZIUM_TUNING });
    },
    throwIfFailed: ({ name }) => workers.throwIfFailed(name),
    stop: ({ name }) => workers.deleteConnector(name),
    [Symbol.asyncDispose]: () => workers[Symbol.asyncDispose](),
  };
}
