import { join } from 'node:path';
import { javaOptions } from '../../kit/clients/java.ts';
import { confluentKafka } from '../../kit/clients/python.ts';
import { ChildProgram } from '../../kit/programs/child-program.ts';
import { until } from '../../kit/until.ts';

/** Enough groups and transactional ids for each broker to coordinate some. */
const GROUPS = 6;

interface SteadyClient {
  readonly name: string;
  readonly kinds: readonly string[];
  readonly program: ChildProgram;
}

/**
 * The Java client, librdkafka and KafkaJS with default settings, each sending one request of a kind after the other. The
 * programs print `KIND MILLISECONDS` for a success, and a line that begins with `failed` otherwise.
 */
export class SteadyClients implements AsyncDisposable {
  readonly #clients: readonly SteadyClient[];

  private constructor(clients: readonly SteadyClient[]) {
    this.#clients = clients;
  }

  /** Installs the clients if necessary, and starts them. */
  static async start(bootstrap: string, topic: string, partitions: number): Promise<SteadyClients> {
    const here = (name: string) => join(import.meta.dirname, name);
    const java = ['java', '-Xmx256m', ...(await javaOptions()), here('SteadyClients.java')];
    const python = [await confluentKafka.interpreter(), '-u', here('steady-librdkafka.py')];
    const start = (program: URL | string[]) =>
      new ChildProgram(program, bootstrap, topic, `${partitions}`, `${GROUPS}`);
    return new SteadyClients([
      { name: 'Java', kinds: ['write', 'commit', 'transaction'], program: start(java) },
      { name: 'librdkafka', kinds: ['write', 'commit'], program: start(python) },
      { name: 'KafkaJS', kinds: ['write', 'commit'], program: start(new URL('steady-kafkajs.ts', import.meta.url)) },
    ]);
  }

  /** Resolves when each client has completed this many further requests of each kind. Throws if one has failed. */
  async proceed(requests: number): Promise<void> {
    const counts = () =>
      this.#clients.flatMap((client) => client.kinds.map((kind) => durationsOf(client, kind).length));
    const before = counts();
    const hasProceeded = () => counts().every((count, i) => count >= before[i]! + requests);
    await until('every client completes requests', () => this.#failures.length > 0 || hasProceeded());
    if (this.#failures.length > 0) throw new Error(this.#failures.join('; '));
  }

  /** Forgets the successful requests so far. */
  clear(): void {
    for (const { program } of this.#clients) {
      const failures = program.lines.filter(isFailure);
      program.lines.length = 0;
      for (const failure of failures) program.lines.push(failure);
    }
  }

  get summary(): string {
    const describe = (client: SteadyClient) => {
      const durations = client.kinds.flatMap((kind) => durationsOf(client, kind));
      return `${client.name} ${durations.length} requests, the slowest ${durations.reduce((a, b) => Math.max(a, b), 0)} ms`;
    };
    return this.#clients.map(describe).join('; ');
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#clients.map(({ program }) => program.end('SIGKILL')));
  }

  get #failures(): string[] {
    return this.#clients.flatMap(({ name, program }) =>
      [...program.lines.filter(isFailure), ...(program.hasEnded ? ['has exited'] : [])].map(
        (line) => `${name} ${line}`,
      ),
    );
  }
}

function isFailure(line: string): boolean {
  return line.startsWith('failed');
}

function durationsOf({ program }: SteadyClient, kind: string): number[] {
  return program.lines.filter((line) => line.startsWith(`${kind} `)).map((line) => Number(line.slice(kind.length)));
}
