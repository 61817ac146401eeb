import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import { moldau } from '../../kit/clusters/node-process.ts';
import { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { runProgram } from '../../kit/run-program.ts';
import { until } from '../../kit/until.ts';
import type { Manifest, Release } from './chart.ts';

const PODS_MAX = 5;
const PORTS = [9092, 9093, 9094, 8081, 9095];

/** Runs the pods of a release as processes. Only paths, host names and ports differ from those in a container. */
export class LocalPods implements AsyncDisposable {
  /** Additional variables for the nodes that start later. */
  readonly env: NodeJS.ProcessEnv = {};
  readonly #cluster = new ProcessCluster();
  readonly #secrets: Readonly<Record<string, string>>;
  readonly #ports: readonly number[];

  private constructor(ports: readonly number[], secrets: Readonly<Record<string, string>>) {
    this.#ports = ports;
    this.#secrets = secrets;
    for (let id = 0; id < PODS_MAX; id++)
      this.#cluster.place(id, { ports: PORTS.map((port) => this.port(id, port)), program: moldau });
  }

  /** `secrets` are the contents of files in `/etc/moldau`, by path. */
  static async create(secrets: Readonly<Record<string, string>> = {}): Promise<LocalPods> {
    return new LocalPods(await freePorts(PODS_MAX * PORTS.length), secrets);
  }

  /** The port that stands for this port of the container. */
  port(id: number, port: number): number {
    return this.#ports[id * PORTS.length + PORTS.indexOf(port)]!;
  }

  /** Starts or restarts the pods. */
  async launch(release: Release, ...ids: number[]): Promise<void> {
    const nodes = ids.map((id) => this.#cluster.node(id));
    await Promise.all(nodes.map((node) => node.end()));
    for (const node of nodes)
      node.launch({ file: join(this.#prepare(release, `${node.id}`, node.id), 'server.properties'), env: this.env });
  }

  untilLogged(id: number, text: string): Promise<void> {
    return this.#cluster.node(id).logged(text);
  }

  /** Starts or restarts the pods, and waits until they are ready. */
  async start(release: Release, ...ids: number[]): Promise<void> {
    await this.launch(release, ...ids);
    for (const id of ids) await this.untilLogged(id, '"listening"');
    const areActive = async () => {
      const { nodes } = JSON.parse(await this.exec(ids[0]!, ['node', 'list', '--json']));
      return ids.every((id) =>
        nodes.some((node: { id: number; state: string }) => node.id === id && node.state === 'active'),
      );
    };
    await until('the nodes are active', areActive);
  }

  /** Runs `moldau …` as `kubectl exec` does. */
  async exec(id: number, words: readonly string[], input = ''): Promise<string> {
    const env = { MOLDAU_CONFIG: join(this.#cluster.directory, `${id}/client.properties`) };
    return String(await runProgram(moldau, words, { env, input: Buffer.from(input) }));
  }

  /** Runs the Job that precedes the upgrade from `installed` to `release`. Only the Job sees `changedSecrets`. */
  async resize(release: Release, installed?: Release, changedSecrets = {}): Promise<string> {
    rmSync(join(this.#cluster.directory, 'job'), { recursive: true, force: true });
    const root = this.#prepare(release, 'job', 0, changedSecrets, release.job.spec.template);
    const { containers, volumes } = release.job.spec.template.spec;
    const previous = join(root, 'etc/moldau/previous');
    mkdirSync(previous);
    for (const { configMap } of volumes.find(({ name }: Manifest) => name === 'previous').projected.sources) {
      const isSource = ({ kind, metadata }: Manifest) => kind === 'ConfigMap' && metadata.name === configMap.name;
      for (const [name, text] of Object.entries<string>(installed?.manifests.find(isSource)?.data ?? {}))
        writeFileSync(join(previous, name), text);
    }
    const script: string = containers[0].command[2];
    const command = script
      .slice(script.indexOf('exec node'))
      .replace(/\/run\/moldau|\/etc\/moldau/g, (path) => (path === '/etc/moldau' ? root + path : root));
    const PATH = [dirname(moldau), dirname(process.execPath), process.env.PATH].join(':');
    return String(await runProgram('sh', ['-c', command], { env: { PATH } }));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#cluster.close();
  }

  #prepare(release: Release, name: string, id: number, changedSecrets = {}, pod = release.pod): string {
    const root = join(this.#cluster.directory, name);
    const secrets = { ...this.#secrets, ...changedSecrets };
    const address = /(?:\w+-(\d)\.[\w.-]+|(?<=[=/])):(909\d|8081)/g;
    const local = (_: string, other = `${id}`, port: string) => `127.0.0.1:${this.port(Number(other), Number(port))}`;
    for (const [file, text] of Object.entries(
      release.writeSettings(root, { POD_NAME: `moldau-${id}`, HOST_IP: '127.0.0.1' }, secrets, pod),
    ))
      writeFileSync(join(root, `${file}.properties`), text.replace(address, local));
    return root;
  }
}
