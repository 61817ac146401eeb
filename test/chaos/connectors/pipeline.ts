import { rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Cluster, ConsumerRecord, TopicPartition } from '@moldau/client';
import type { ProcessCluster } from '../../kit/clusters/process-cluster.ts';
import { Postgres } from '../../kit/postgres/postgres.ts';
import { until } from '../../kit/until.ts';
import { allInSync } from '../kit/all-in-sync.ts';
import type { ScenarioContext } from '../scenario.ts';
import { ConnectorProcesses, type ConnectorSpec } from './connector-processes.ts';

const PARTITIONS = 3;
const POLL_MS = 200;
/** These settings and `wal_sender_timeout` shorten a takeover. */
const SETTINGS = [
  'group.consumer.stream.grace.ms=500',
  'group.consumer.session.timeout.ms=10000',
  'group.consumer.min.session.timeout.ms=10000',
  'group.consumer.heartbeat.interval.ms=1000',
  'group.consumer.min.heartbeat.interval.ms=1000',
  'offsets.topic.num.partitions=3',
  'transaction.state.log.num.partitions=3',
];
export const SLOT = "pg_replication_slots where slot_name = 'moldau_source'";

/** Checks the records of one topic as they arrive, and their result against the database. */
export interface Checker {
  take(record: ConsumerRecord): void;
  compare(database: Postgres): Promise<void>;
}

/** Three nodes, a database, connectors and checkers. A failure in the background ends the current wait. */
export class Pipeline implements AsyncDisposable {
  readonly resources = new AsyncDisposableStack();
  readonly cluster: ProcessCluster;
  client!: Cluster;
  database!: Postgres;
  readonly #checkers: Readonly<Record<string, Checker>>;
  #position!: (partition: TopicPartition) => number;
  #failure: Error | undefined;
  #brokerKills = 0;

  /** `checkers` has an entry for each topic. */
  constructor(context: Pick<ScenarioContext, 'cluster'>, checkers: Readonly<Record<string, Checker>>) {
    this.cluster = context.cluster({ options: SETTINGS.flatMap((setting) => ['--set', setting]) });
    this.#checkers = checkers;
  }

  async start(): Promise<void> {
    await this.cluster.up();
    await this.attach(await this.cluster.connect());
  }

  /** Starts the database and the checkers for a cluster that runs already. `configs` are those of the topics. */
  async attach(client: Cluster, configs: Readonly<Record<string, string>> = {}): Promise<void> {
    this.database = await this.startDatabase('source');
    this.client = client;
    const topics = Object.keys(this.#checkers);
    for (const name of topics) await this.client.admin.createTopic({ name, partitions: PARTITIONS, configs });
    const consumer = this.resources.use(this.client.consumer({ topics, from: 'beginning' }));
    this.#position = (partition) => consumer.position(partition) ?? 0;
    this.repeat(async () => {
      for (const record of await consumer.poll({ timeoutMs: POLL_MS })) this.#checkers[record.topic]!.take(record);
    });
  }

  async startDatabase(name: string): Promise<Postgres> {
    const log = join(this.cluster.directory, `${name}-database.log`);
    const database = await Postgres.start({ log, settings: { wal_sender_timeout: '15s' } });
    // An interrupted run closes only the cluster.
    this.cluster.onClose(() => rmSync(database.directory, { recursive: true, force: true, maxRetries: 5 }));
    return this.resources.use(database);
  }

  startConnector(spec: ConnectorSpec, processes: number): ConnectorProcesses {
    const connector = this.resources.use(new ConnectorProcesses(this.cluster, this.client, spec, this.fail));
    while (connector.ids.length < processes) connector.start();
    return connector;
  }

  /** Resolves when the slot exists, so that every later change must arrive. */
  async startSource(spec: Omit<ConnectorSpec, 'kind' | 'connection'>, processes = 1): Promise<ConnectorProcesses> {
    const source = this.startConnector({ ...spec, kind: 'source', connection: this.database.url }, processes);
    await this.until('the slot exists', () => this.holds(`confirmed_flush_lsn is not null from ${SLOT}`));
    return source;
  }

  get failure(): Error | undefined {
    return this.#failure;
  }

  readonly fail = (error: Error): void => {
    this.#failure ??= error;
  };

  /** Repeats `step` in the background, and returns a function that stops it. */
  repeat(step: (signal: AbortSignal) => Promise<unknown>): () => Promise<void> {
    const stopping = new AbortController();
    const loop = async () => {
      while (!stopping.signal.aborted) await step(stopping.signal);
    };
    const ended = loop().catch(this.fail);
    const stop = () => {
      stopping.abort();
      return ended;
    };
    this.resources.defer(stop);
    return stop;
  }

  async until<Result>(what: string, condition: () => Result | Promise<Result>, timeoutMs?: number, pollMs = POLL_MS) {
    const result = await until<unknown>(what, () => this.#failure ?? condition(), timeoutMs, pollMs);
    if (this.#failure !== undefined) throw this.#failure;
    return result as Exclude<Result, false | null | undefined>;
  }

  /** Waits for as long as `count` keeps rising. */
  async untilCount(what: string, count: () => number, wanted: number): Promise<void> {
    for (let last = count(); last < wanted; last = count())
      await this.until(`more than ${last} of ${wanted} ${what} have arrived`, () => count() > last, undefined, 10);
  }

  async holds(condition: string, database = this.database): Promise<boolean> {
    return String(await database.query(`select ${condition}`)) === 't';
  }

  /** Waits until the slot has confirmed all current WAL, and resolves to that LSN. */
  async untilConfirmed(timeoutMs?: number): Promise<string> {
    const lsn = String(await this.database.query('select pg_current_wal_flush_lsn()'));
    const isConfirmed = () => this.holds(`confirmed_flush_lsn >= '${lsn}' from ${SLOT}`);
    await this.until(`the slot has confirmed ${lsn}`, isConfirmed, timeoutMs);
    return lsn;
  }

  /** The number of offsets that the checkers have not passed, including those of open transactions. */
  async unread(): Promise<number> {
    const queries = Object.keys(this.#checkers).flatMap((topic) =>
      Array.from({ length: PARTITIONS }, (_, partition) => ({ topic, partition, at: 'end' as const })),
    );
    const ends = await this.client.admin.listOffsets(queries);
    for (const { error } of ends) if (error !== undefined) throw error;
    return ends.reduce((sum, end) => sum + Math.max(0, end.offset - this.#position(end)), 0);
  }

  async untilRead(): Promise<void> {
    await this.until('the topics are read to their ends', async () => (await this.unread()) === 0);
  }

  /** Call it after the last write. What the slot has confirmed must be in the topics (CN2), so the source dies first. */
  async finish(source: ConnectorProcesses): Promise<void> {
    await this.untilConfirmed();
    await source[Symbol.asyncDispose]();
    await this.untilRead();
    for (const checker of Object.values(this.#checkers)) await checker.compare(this.database);
  }

  ownerOf(connector: ConnectorProcesses): Promise<string> {
    return this.until('a process owns a partition', async () => (await connector.membership()).owners[0]);
  }

  /** Kills a process that has a partition, and starts another. */
  async killOwner(connector: ConnectorProcesses): Promise<void> {
    await connector.kill(await this.ownerOf(connector));
    connector.start();
  }

  /** Kills and restarts a broker that leads a partition, the next one each time. */
  async killBroker(): Promise<void> {
    const { topics } = await this.client.admin.metadata({ topics: Object.keys(this.#checkers) });
    const leaders = topics.flatMap(({ partitions }) => partitions.map(({ leader }) => leader)).filter((id) => id >= 0);
    const id = leaders[this.#brokerKills++ % leaders.length]!;
    await this.cluster.kill(id);
    await this.cluster.start(id);
    await allInSync(this.client);
  }

  async killDatabase(database = this.database): Promise<void> {
    await database.kill();
    await database.restart();
  }

  /** Pauses an owner until another process does its work. It is then resumed, and must work alone in the end. */
  async pauseOwner(connector: ConnectorProcesses, untilFlowing: () => Promise<void>): Promise<void> {
    const id = await this.ownerOf(connector);
    const isMember = async () => (await connector.membership()).members.includes(id);
    process.kill(connector.pid(id), 'SIGSTOP');
    await this.until(`the paused ${id} is removed from its groups`, async () => !(await isMember()));
    await untilFlowing();
    process.kill(connector.pid(id), 'SIGCONT');
    await this.until(`the resumed ${id} has joined again`, isMember);
    await untilFlowing();
    const others = connector.ids.filter((other) => other !== id);
    for (const other of others) await connector.kill(other);
    await untilFlowing();
    for (const _ of others) connector.start();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.resources.disposeAsync();
  }
}
