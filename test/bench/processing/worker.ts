// Runs topologies until SIGTERM, and prints its running tasks whenever a task reports. Its argument is WorkerOptions as JSON.
import { connect } from '@moldau/client';
import { scheduler, topology } from '@moldau/processing';
import { printLine } from '../../kit/programs/print-line.ts';
import { type Kind, topologies } from './topologies.ts';

export interface WorkerOptions {
  readonly bootstrap: string;
  readonly stateDir: string;
  /** The applications by name. */
  readonly apps: Readonly<Record<string, Kind>>;
  /** The prefix of the input topics. It defaults to the application's name. */
  readonly input?: string;
  readonly instanceId?: string;
  /** By default no input becomes idle. */
  readonly idleMs?: number;
  readonly replicationFactor?: number;
  readonly maxPollIntervalMs?: number;
}

const { bootstrap, apps, input, maxPollIntervalMs, ...options }: WorkerOptions = JSON.parse(process.argv[2]!);
const log = ({ err, ...fields }: { err?: unknown }, message: string) =>
  console.error(new Date().toISOString(), message, JSON.stringify(fields), String(err ?? ''));
const logger = { debug() {}, info: log, warn: log, error: log };
const client = await connect({ bootstrap, logger, ...(maxPollIntervalMs && { maxPollIntervalMs }) });
process.once('SIGTERM', () => client.close());

const running = new Set<string>();
await Promise.all(
  Object.entries(apps).map(async ([name, kind]) => {
    const app = kind === 'jobs' ? scheduler(name) : topology(name);
    if (kind !== 'jobs') await topologies(client, app, name, input ?? name)[kind]();
    app.on('task', ({ task, phase }) => {
      running[phase === 'running' ? 'add' : 'delete'](`${name}-${task}`);
      printLine(JSON.stringify([...running]));
    });
    await app.run(client, { idleMs: Number.POSITIVE_INFINITY, ...options });
  }),
);
