import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { connect } from '@moldau/client';
import { ScratchCluster } from '../kit/scratch-cluster.ts';
import { until } from '../kit/until.ts';
import { franzGo } from './clients/franz-go.ts';
import { java } from './clients/java.ts';
import { kcat } from './clients/kcat.ts';
import { type Pasted, pastes } from './clients/pasted-lines.ts';
import { kafkaPython } from './clients/python.ts';
import { installPrometheus } from './monitoring/prometheus.ts';
import { scrapeSecured } from './monitoring/scrape-secured.ts';
import { metricsPage } from './request-counts.ts';
import { sdkSecurity } from './secured.ts';
import type { Step, Trial } from './trial.ts';

const TOPIC = 'from-before';
const WRONG_PASSWORD = 'planted-wrong-password';
const moldau = join(import.meta.dirname, '../../node_modules/.bin/moldau');

/** Runs `moldau up` and `moldau secure`, and then connects each client with the lines that were printed for it. */
export const secure: Trial = {
  name: 'secure',
  async install() {
    await Promise.all([...[kcat, java, kafkaPython, franzGo].map((client) => client.install()), installPrometheus()]);
    return '';
  },
  async begin() {
    const cluster = await ScratchCluster.start([]);
    const run = new SecuredRun(cluster);
    const step = (scenario: string, act: () => Promise<string | undefined>): Step => ({ scenario, apis: [], run: act });
    const clients = Object.keys(pastes);
    return {
      steps: [
        step('a cluster is secured while it is written to, and keeps every record', () => run.secure()),
        ...clients.map((client) => step(`${client} connects by the printed lines`, () => run.connect(client))),
        ...clients.map((client) =>
          step(`${client} is refused without them, and with a wrong password`, () => run.refuse(client)),
        ),
        step('Prometheus scrapes it with prometheus-secure.yaml', () => scrapeSecured(cluster)),
        step('--renew changes the certificates of running nodes, and a killed one comes back secured', () =>
          run.renew(),
        ),
        step('no secret is in any log, error, metric, setting or dump', () => run.search()),
      ],
      end: () => cluster.stop(),
    };
  },
};

class SecuredRun {
  readonly #cluster: ScratchCluster;
  readonly #pasted = new Map<string, Pasted>();
  readonly #secrets = new Set([WRONG_PASSWORD]);
  /** The output of every program of this run. */
  #said = '';
  #printed = '';

  constructor(cluster: ScratchCluster) {
    this.#cluster = cluster;
  }

  async secure(): Promise<string> {
    const { bootstrap, directory } = this.#cluster;
    const open = await connect({ bootstrap });
    await open.admin.createTopic({ name: TOPIC, partitions: 3 });
    const producer = open.producer();
    const acknowledged: string[] = [];
    const writing = (async () => {
      for (let next = 0; ; next++) {
        await Promise.all([
          producer.send({ topic: TOPIC, key: String(next), value: String(next) }),
          new Promise((resolve) => setTimeout(resolve, 20)),
        ]);
        acknowledged.push(String(next));
      }
    })().catch(() => {}); // the unauthenticated producer fails once the cluster is secured
    try {
      this.#printed = await this.#succeed(moldau, 'secure', '--dir', directory);
    } finally {
      await open.close({ timeoutMs: 0 });
    }
    await writing;
    this.#noteSecrets();
    await using admin = await connect({ bootstrap, ...sdkSecurity(directory) });
    const missing = new Set(acknowledged);
    const consumer = admin.consumer({ topics: [TOPIC], from: 'beginning' });
    while (missing.size > 0) {
      const records = await consumer.poll({ timeoutMs: 10_000 });
      if (records.length === 0) throw new Error(`${missing.size} acknowledged records are gone`);
      for (const { value } of records) missing.delete(String(value));
    }
    if (acknowledged.length === 0) throw new Error('nothing was written meanwhile');
    return `${acknowledged.length} records`;
  }

  async connect(client: string): Promise<undefined> {
    const { bootstrap, directory } = this.#cluster;
    const block = new RegExp(`^${client}:\\n((?:  .*\\n)+)`, 'm').exec(this.#printed)?.[1];
    if (block === undefined) throw new Error('no lines were printed for it');
    const pasted = await pastes[client]!({ lines: block.replace(/^ {2}/gm, '').trim(), bootstrap, directory });
    this.#pasted.set(client, pasted);
    const said = await this.#succeed(...pasted.withLines);
    if (!said.includes(TOPIC)) throw new Error(`it does not find the topic: ${said}`);
  }

  async refuse(client: string): Promise<string> {
    const { withLines, without } = this.#pasted.get(client)!;
    const plain = await this.#fail(...without);
    const files = ['admin.properties', 'security/admin.password', 'security/kcat.conf'].map((name) =>
      join(this.#cluster.directory, name),
    );
    const right = files.map((file) => readFileSync(file, 'utf8'));
    files.forEach((file, index) => void writeFileSync(file, right[index]!.replace(right[1]!, WRONG_PASSWORD)));
    const wrong = await this.#fail(...withLines).finally(() =>
      files.forEach((file, index) => void writeFileSync(file, right[index]!)),
    );
    if (!/authenticat/i.test(wrong)) throw new Error(`it does not say that its login was refused: ${wrong}`);
    if (!this.#logs().includes('requires TLS: set security.protocol')) throw new Error('no node says why it refuses');
    return plain.trim().split('\n')[0]!.slice(0, 240);
  }

  async renew(): Promise<undefined> {
    const { directory, bootstrap } = this.#cluster;
    const pids = () => this.#cluster.nodes.map(({ pid }) => pid).join();
    const [before, known] = [pids(), this.#secrets.size];
    await this.#succeed(moldau, 'secure', '--renew', '--dir', directory);
    this.#noteSecrets();
    if (pids() !== before || this.#secrets.size === known) throw new Error('nodes were restarted, or keep their keys');
    await this.#cluster.command('node', 'kill', '2');
    await this.#cluster.command('node', 'start', '2');
    await this.#fail(moldau, 'topics', 'list', '--bootstrap', bootstrap.split(',')[1]!);
    await until('doctor warns of nothing', async () => {
      // The restarted node can lead its partitions again once it is in sync.
      await this.#try(moldau, 'elect-leaders', ...this.#asAdmin());
      const { said } = await this.#try(moldau, 'doctor', ...this.#asAdmin());
      if (!said.includes('3 brokers') || said.includes('warning')) throw new Error(`doctor says: ${said}`);
      return true;
    });
  }

  async search(): Promise<string> {
    const { directory, nodes } = this.#cluster;
    await this.#succeed(moldau, 'configs', 'describe', 'broker', '1', ...this.#asAdmin());
    const dump = await this.#succeed(moldau, 'log', 'dump', join(nodes[0]!.dir, '__cluster_metadata-0'), '--records');
    if (!dump.includes('prometheus')) throw new Error('the dump shows no user');
    const pages = await Promise.all(nodes.map(({ http }) => metricsPage(http, directory)));
    if (!pages.every((page) => page.includes('tls_certificate_expires_seconds')))
      throw new Error(`no metrics: ${pages[0]}`);
    const commandLines = nodes.map(({ pid }) => readFileSync(`/proc/${pid}/cmdline`, 'utf8'));
    const all = [this.#said, this.#logs(), ...pages, ...commandLines].join('\n');
    const shown = [...this.#secrets].find((secret) => all.includes(secret));
    if (shown !== undefined) throw new Error(`a secret shows behind: ${all.split(shown)[0]!.slice(-200)}`);
    return `${this.#secrets.size} secrets, ${all.length} characters`;
  }

  #asAdmin(): string[] {
    return ['--bootstrap', this.#cluster.bootstrap, '--config', join(this.#cluster.directory, 'admin.properties')];
  }

  /** Records the passwords, and one line of each private key. */
  #noteSecrets(): void {
    for (const file of globSync(join(this.#cluster.directory, 'security/{*.password,*.key,node-*.pem}'))) {
      const lines = readFileSync(file, 'utf8').split('\n');
      this.#secrets.add(lines[2] ?? lines[0]!);
    }
  }

  #logs(): string {
    return this.#cluster.nodes.map(({ dir }) => readFileSync(`${dir}.log`, 'utf8')).join('');
  }

  async #succeed(program: string, ...options: string[]): Promise<string> {
    const { code, said } = await this.#try(program, ...options);
    if (code !== 0) throw new Error(`exit ${code}: ${said.slice(-1000)}`);
    return said;
  }

  async #fail(program: string, ...options: string[]): Promise<string> {
    const { code, said } = await this.#try(program, ...options);
    if (code === 0 || code === null || said.includes(TOPIC)) throw new Error(`exit ${code}: ${said.slice(-1000)}`);
    return said;
  }

  async #try(program: string, ...options: string[]): Promise<{ readonly code: number | null; readonly said: string }> {
    const child = spawn(program, options, {
      stdio: ['ignore', 'pipe', 'pipe'],
      timeout: 120_000,
      killSignal: 'SIGKILL',
    });
    const [output, errors, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
    this.#said += output + errors;
    return { code, said: output + errors };
  }
}
