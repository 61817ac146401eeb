import { type ChildProcess, spawn } from 'node:child_process';
import { join } from 'node:path';
import { builtAdapter } from '../../kit/clients/franz-go.ts';
import { javaOptions } from '../../kit/clients/java.ts';
import { pythonPackage } from '../../kit/installation.ts';
import { SECURED } from '../secured.ts';

/** The source and target of a copier. `name` is both its group id and its transactional id. */
export interface CopyJob {
  readonly bootstrap: string;
  readonly name: string;
  readonly source: string;
  readonly target: string;
}

type Command = readonly [program: string, ...options: string[]];

const program = (name: string) => join(import.meta.dirname, name);
const inOrder = ({ bootstrap, name, source, target }: CopyJob) => [bootstrap, name, source, target];

/** The command for each client. A copier copies records in transactions, aborts some, and runs until it is killed. */
export const copierPrograms = {
  java: async ({ bootstrap, name, source, target }): Promise<Command> => [
    'java',
    '-Xmx128m',
    ...(await javaOptions()),
    SECURED in process.env ? program('SecuredCopier.java') : 'org.apache.kafka.tools.TransactionalMessageCopier',
    ...['--broker-list', bootstrap, '--transactional-id', name, '--consumer-group', name],
    // The tool requires --input-partition even in group mode.
    ...['--input-topic', source, '--input-partition', '0', '--output-topic', target, '--transaction-size', '50'],
    ...['--group-mode', '--use-group-metadata', '--enable-random-aborts'],
  ],
  'confluent-kafka': async (job): Promise<Command> => [
    join(await pythonPackage('confluent-kafka==2.16.2'), 'bin/python3'),
    program('confluent-kafka.py'),
    ...inOrder(job),
  ],
  kafkajs: async (job): Promise<Command> => [process.execPath, program('kafkajs.ts'), ...inOrder(job)],
  'franz-go': async (job): Promise<Command> => [await builtAdapter(), job.bootstrap, 'copy', ...inOrder(job)],
  moldau: async (job): Promise<Command> => [process.execPath, program('moldau.ts'), ...inOrder(job)],
} satisfies Record<string, (job: CopyJob) => Promise<Command>>;

export type CopierClient = keyof typeof copierPrograms;

/** A copier process that is restarted whenever it exits. */
export class Copier {
  readonly client: CopierClient;
  readonly job: CopyJob;
  starts = 0;
  #process: ChildProcess | undefined;
  #stderr = '';
  #isOver = false;

  constructor(client: CopierClient, job: CopyJob) {
    this.client = client;
    this.job = job;
  }

  async start(): Promise<void> {
    const [name, ...options] = await copierPrograms[this.client](this.job);
    if (this.#isOver) return;
    this.starts++;
    const child = spawn(name, options, { stdio: ['ignore', 'ignore', 'pipe'] });
    this.#process = child;
    child.stderr!.on('data', (chunk: Buffer) => {
      this.#stderr = `${this.#stderr}${chunk}`.slice(-2000);
    });
    child.once('close', () => {
      if (this.#process === child) void this.start();
    });
  }

  /** The end of the copier's standard error. */
  get errorOutput(): string {
    return this.#stderr.trim();
  }

  kill(): void {
    this.#process?.kill('SIGKILL');
  }

  async end(): Promise<void> {
    this.#isOver = true;
    const child = this.#process;
    this.#process = undefined;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const gone = new Promise((resolve) => child.once('close', resolve));
    child.kill('SIGKILL');
    await gone;
  }
}
