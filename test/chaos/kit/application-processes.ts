import { join } from 'node:path';
import type { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { BackgroundProgram } from '../../kit/programs/background-program.ts';

export const HEAP_MB = 128;

/**
 * The processes of one application, which run as `PROGRAM BOOTSTRAP CLIENT_ID SPEC_AS_JSON`. The client id also names a
 * process's log in the cluster's directory.
 */
export class ApplicationProcesses<Spec extends { readonly kind: string }> implements AsyncDisposable {
  readonly spec: Spec;
  readonly #cluster: ProcessCluster;
  readonly #program: string;
  readonly #fail: (error: Error) => void;
  readonly #running = new Map<string, BackgroundProgram>();
  #started = 0;

  /** `fail` is called if a process ends by itself. */
  constructor(cluster: ProcessCluster, program: string, spec: Spec, fail: (error: Error) => void) {
    this.spec = spec;
    this.#cluster = cluster;
    this.#program = program;
    this.#fail = fail;
  }

  /** The client ids, oldest first. */
  get ids(): string[] {
    return [...this.#running.keys()];
  }

  pid(id = this.ids[0]!): number {
    return this.#running.get(id)!.pid!;
  }

  start(): void {
    const id = `${this.spec.kind}-${++this.#started}`;
    const node = ['--pdeathsig', 'KILL', process.execPath, `--max-old-space-size=${HEAP_MB}`];
    const words = [...node, this.#program, this.#cluster.bootstrap, id, JSON.stringify(this.spec)];
    const program = new BackgroundProgram('setpriv', words, join(this.#cluster.directory, `${id}.log`));
    this.#running.set(id, program);
    void program.exitCode.then((code) => {
      if (this.#running.has(id))
        this.#fail(new Error(`${id} ended by itself with ${code ?? 'a signal'}; see ${id}.log`));
    });
  }

  async kill(id = this.ids[0]!): Promise<void> {
    const program = this.#running.get(id)!;
    this.#running.delete(id);
    await program.stop();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.ids.map((id) => this.kill(id)));
  }
}
