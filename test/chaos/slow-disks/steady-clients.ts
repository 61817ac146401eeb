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
  readonly #clients: SteadyClient[] = [];
  readonly #arguments: readonly string[];

  constructor(bootstrap: string, topic: string, partitions: number) {
    this.#arguments = [bootstrap, topic, `${partitions}`, `${GROUPS}`];
  }

  /** Installs the clients if necessary, and starts them. */
  async startJavaAndLibrdkafka(): Promise<void> {
    const here = (name: string) => join(import.meta.dirname, name);
    const java = ['java', '-Xmx256m', ...(await javaOptions()), here('SteadyClients.java')];
    const python = [await confluentKafka.interpreter(), '-u', here('steady-librdkafka.py')];
    this.#start('Java', ['write', 'commit', 'transaction'], java);
    this.#start('librdkafka', ['write', 'commit'], python);
  }

  /**
   * Call it after the last stop of a broker. KafkaJS sends its commits to a stopped coordinator until its retries end, and
   * does not look for the new one, so it would fail whenever that broker stays down for more than about ten seconds.
   */
  startKafkaJs(): void {
    this.#start('KafkaJS', ['write', 'commit'], new URL('steady-kafkajs.ts', import.meta.url));
  }

  #start(name: string, kinds: readonly string[], command: URL | string[]): void {
    this.#clients.push({ name, kinds, program: new ChildProgram(command, ...this.#arguments) });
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
