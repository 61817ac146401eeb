import { Cluster, type NewAcl } from '@moldau/client';
import { type Ports, sleep } from '@moldau/core';
import { asRestrictedUser, RESTRICTED_USER } from '../../cluster/client-services.ts';
import type { ClusterWorld } from '../../cluster/cluster-world.ts';
import type { SeededRandom } from '../../kernel/seeded-random.ts';
import type { Party } from '../../run/party.ts';
import { attempt } from '../attempt.ts';
import { type LifeContext, until } from './life-context.ts';
import { decoded, LifeHistory } from './life-history.ts';
import { LifeOperator, type LifeOptions } from './life-operator.ts';
import { LifeConsumers, LifeCopier, LifeQueue, type LifeReader } from './life-readers.ts';
import { COPIES_TOPIC, LIFE_TOPICS, LIVING_TOPIC } from './life-topics.ts';
import { LifeWriters } from './life-writers.ts';

/** A consumer without a group finds a new partition only when it refreshes its metadata. */
const TIMEOUTS = { requestTimeoutMs: 3000, defaultApiTimeoutMs: 5000, metadataMaxAgeMs: 8000 };
const RETRY_MS = 300;
const FINAL_READ_MS = 30_000;
const GRANT = { permission: 'allow', principal: RESTRICTED_USER.principal, pattern: 'prefixed' } as const;
/** The ACL workload sometimes denies reading to all users, so the application must also outlast denials. */
const ACLS: readonly NewAcl[] = [
  { ...GRANT, operation: 'read', resourceType: 'topic', resourceName: 'ticket' },
  { ...GRANT, operation: 'write', resourceType: 'topic', resourceName: 'ticket' },
  { ...GRANT, operation: 'read', resourceType: 'group', resourceName: 'ticket' },
  { ...GRANT, operation: 'write', resourceType: 'transactional-id', resourceName: 'ticket' },
];

/**
 * The life of a topic, in which the run's features act on the same partitions. An operator takes it through its stages
 * while producers, a consumer, a queue and a transactional `run` use it. In the end each must have every record.
 */
export class LifeWorkload implements Party {
  /** The last stage must end before the readers can catch up. */
  readonly settlingMs = 40_000;
  readonly #world: ClusterWorld;
  readonly #random: SeededRandom;
  readonly #options: LifeOptions;
  readonly #history: LifeHistory;
  readonly #consumers = new LifeConsumers();
  readonly #readers: LifeReader[] = [this.#consumers];
  #context: LifeContext | undefined;
  #waitsFor: () => string | undefined = () => 'the life of a topic has not begun';

  constructor(world: ClusterWorld, random: SeededRandom, options: LifeOptions) {
    this.#world = world;
    this.#random = random;
    this.#options = options;
    this.#history = new LifeHistory(world);
    if (options.features.includes('queues')) this.#readers.push(new LifeQueue(world, this.#history));
    if (options.features.includes('transactional run')) this.#readers.push(new LifeCopier(world, this.#history));
  }

  get checks(): LifeReader['checks'] {
    const { once, kept, onlyCommitted } = this.#history;
    return [once, kept, onlyCommitted, ...this.#readers.flatMap(({ checks }) => checks)];
  }

  get waitsFor(): string | undefined {
    return this.#waitsFor();
  }

  start(): void {
    const [world, history, random] = [this.#world, this.#history, this.#random];
    const hasAcls = this.#options.features.includes('ACLs');
    const ofApplication = (ports: Ports) =>
      hasAcls ? { ...ports, transport: asRestrictedUser(ports.transport) } : ports;
    if (hasAcls)
      history.listeners.push(({ topicId, partition }, record) => {
        if (decoded(record).startsWith('single')) world.pairs.acted('ACLs', topicId, partition);
      });
    world.addClient().start((ports) => {
      const client = { bootstrap: world.addresses, ...TIMEOUTS };
      const superUser = new Cluster(client, ports);
      const grpc = hasAcls ? new Cluster(client, ofApplication(ports)) : superUser;
      const cluster = world.options.kafkaClients ? world.connect(client, ofApplication(ports), 'topic ids') : grpc;
      const clients = { admin: superUser.admin, cluster, grpc };
      const context: LifeContext = { world, history, random, ports, ...clients, phase: 'writing', hold: undefined };
      this.#context = context;
      const machine = world.addClient();
      machine.start(
        (own: Ports) => void this.#live(context, new LifeWriters(context, ofApplication(own), machine.name)),
      );
    });
  }

  stop(): void {
    this.#context!.phase = 'reading';
  }

  async #live(context: LifeContext, writers: LifeWriters): Promise<void> {
    const { features } = this.#options;
    const operator = new LifeOperator(context, this.#options, writers, this.#consumers);
    this.#waitsFor = () => `the stage '${operator.stage}' of the living topic, or a transaction on it, has not ended`;
    const grant = () => context.admin.addAcls(ACLS).then(() => true);
    while (features.includes('ACLs') && !(await attempt(grant()))) await sleep(context.ports, RETRY_MS);
    if (features.includes('transactional run')) await operator.create(COPIES_TOPIC, 1);
    for (const reader of this.#readers) void reader.run(context);
    void writers.writeSingles();
    await Promise.all([operator.run(), features.includes('transactions') && writers.writeTransactions()]);
    while (!(await this.#finish(context, operator, writers))) await sleep(context.ports, RETRY_MS);
    context.phase = 'over';
    this.#waitsFor = () => undefined;
  }

  /** Writes to each partition, lets all readers catch up, and reads everything. Resolves to false if a step fails. */
  async #finish(context: LifeContext, operator: LifeOperator, writers: LifeWriters): Promise<boolean> {
    const partitions = () => this.#history.partitionsOf(...LIFE_TOPICS);
    this.#waitsFor = () => 'the living topics cannot be written';
    await operator.create(LIVING_TOPIC, 1);
    if (!(await Promise.all(partitions().map((each) => writers.write(each, 1)))).every(Boolean)) return false;
    const backlog = () => partitions().flatMap((each) => this.#readers.flatMap((one) => one.backlog(each) ?? []))[0];
    this.#waitsFor = () => backlog() ?? 'the living topics cannot be read';
    await until(context, () => backlog() === undefined);
    const reads = LIFE_TOPICS.map((name) => this.#consumers.readAll(context, name, FINAL_READ_MS));
    return (await Promise.all(reads)).every(Boolean);
  }
}
