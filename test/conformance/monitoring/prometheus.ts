import { type ChildProcess, spawn } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { debianPackage } from '../../kit/installation.ts';
import { runProgram } from '../../kit/run-program.ts';

export const MONITORING = join(import.meta.dirname, '../../../deploy/monitoring');

export interface Series {
  readonly metric: Readonly<Record<string, string>>;
  readonly value: readonly [at: number, value: string];
}

/** Resolves to the version of Prometheus. */
export async function installPrometheus(): Promise<string> {
  const version = async () => /version ([\d.]+)/.exec(String(await runProgram('promtool', ['--version'])))?.[1] ?? '';
  const known = await version().catch(() => undefined);
  if (known !== undefined) return known;
  await debianPackage('prometheus', 'promtool', '--version');
  // The package starts a service, which the test does not use.
  await runProgram('update-rc.d', ['prometheus', 'disable']);
  await runProgram('invoke-rc.d', ['prometheus', 'stop']);
  return await version();
}

/** A real Prometheus with the shipped configuration. Only the node addresses and the intervals are changed. */
export class Prometheus {
  readonly #directory = mkdtempSync(join(tmpdir(), 'moldau-prometheus-'));
  readonly #process: ChildProcess;
  readonly #gone: Promise<unknown>;
  #address = '';

  private constructor(cluster: ProcessCluster, configuration: string) {
    const folder = join(this.#directory, 'deploy/monitoring');
    cpSync(MONITORING, folder, { recursive: true });
    symlinkSync(cluster.directory, join(this.#directory, 'data'));
    const rewrite = (name: string, change: (text: string) => string) =>
      writeFileSync(join(folder, name), change(readFileSync(join(folder, name), 'utf8')));
    const addresses = cluster.nodes.map(({ http }) => http);
    rewrite('nodes.yaml', (text) => text.replaceAll(/127\.0\.0\.1:\d+/g, () => addresses.shift()!));
    rewrite(configuration, (text) => text.replaceAll('_interval: 15s', '_interval: 2s'));
    const words = [
      `--config.file=${join(folder, configuration)}`,
      `--storage.tsdb.path=${join(this.#directory, 'series')}`,
      '--web.listen-address=127.0.0.1:0',
    ];
    this.#process = spawn('prometheus', words, { stdio: ['ignore', 'ignore', 'pipe'] });
    this.#gone = new Promise((resolve) => this.#process.once('close', resolve).once('error', resolve));
    process.once('exit', () => this.#process.kill('SIGKILL')); // in case an error skips stop()
  }

  /** `configuration` is the name of a file in deploy/monitoring. */
  static async start(cluster: ProcessCluster, configuration: string): Promise<Prometheus> {
    const prometheus = new Prometheus(cluster, configuration);
    const stderr = prometheus.#process.stderr!;
    let last = '';
    for await (last of createInterface({ input: stderr })) {
      prometheus.#address = /msg="Listening on" address=(\S+)/.exec(last)?.[1] ?? '';
      if (prometheus.#address === '') continue;
      setImmediate(() => stderr.resume());
      return prometheus;
    }
    await prometheus.stop();
    throw new Error(`Prometheus did not start: ${last}`);
  }

  async query(query: string): Promise<Series[]> {
    return (await this.call<{ result: Series[] }>('query', { query })).result;
  }

  /** Calls the HTTP API of Prometheus, and throws if it responds with an error. */
  async call<Data>(path: string, parameters: Record<string, string> = {}): Promise<Data> {
    const response = await fetch(`http://${this.#address}/api/v1/${path}?${new URLSearchParams(parameters)}`);
    if (!response.ok) throw new Error(`${parameters.query ?? path}: ${await response.text()}`);
    return ((await response.json()) as { data: Data }).data;
  }

  async stop(): Promise<void> {
    this.#process.kill('SIGKILL');
    await this.#gone;
    rmSync(this.#directory, { recursive: true, force: true });
  }
}
