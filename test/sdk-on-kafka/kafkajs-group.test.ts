import { setTimeout as sleep } from 'node:timers/promises';
import { type ConnectOptions, connect, type Producer } from '@moldau/client';
import kafkajs from 'kafkajs';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { type ApacheKafka, kafkaVersions, startKafka } from '../kit/clusters/apache-kafka.ts';
import { until } from '../kit/until.ts';

const [PARTITIONS, MEMBERS] = [6, 3];
const HEARTBEAT_MS = 300;
const FETCH_WAIT_MS = 200;

/** One instance of a service, with its own connections. */
interface Worker {
  /** The partitions of the records that it has handled since this was last cleared. */
  readonly partitions: Set<number>;
  stop(): Promise<unknown>;
}

/** A service whose group and topic have one name. Its workers begin at the end if the group has no offset. */
class Service {
  readonly workers = new Set<Worker>();
  /** How often each record was handled. */
  readonly handled = new Map<string, number>();
  /** The group leader in the last generation that a KafkaJS member has joined. */
  leaderId = '';
  readonly #bootstrap: string;
  readonly #name: string;
  #started = 0;

  constructor(bootstrap: string, name: string) {
    this.#bootstrap = bootstrap;
    this.#name = name;
  }

  async startKafkaJs(): Promise<Worker & { readonly clientId: string }> {
    const clientId = `kafkajs${this.#started++}`;
    const kafka = new kafkajs.Kafka({ clientId, brokers: [this.#bootstrap], logLevel: kafkajs.logLevel.NOTHING });
    const consumer = kafka.consumer({
      groupId: this.#name,
      heartbeatInterval: HEARTBEAT_MS,
      maxWaitTimeInMs: FETCH_WAIT_MS,
    });
    const worker = { clientId, partitions: new Set<number>(), stop: () => consumer.disconnect() };
    this.workers.add(worker);
    consumer.on(consumer.events.GROUP_JOIN, ({ payload }) => {
      this.leaderId = payload.leaderId;
    });
    await consumer.connect();
    await consumer.subscribe({ topics: [this.#name] });
    await consumer.run({
      eachMessage: async ({ partition, message }) => this.#handle(worker, partition, message.value),
    });
    return worker;
  }

  async startSdk(options: ConnectOptions): Promise<void> {
    const client = await connect({ bootstrap: this.#bootstrap, clientId: `sdk${this.#started++}`, ...options });
    const consumer = client.consumer({
      group: this.#name,
      topics: [this.#name],
      from: 'end',
      heartbeatIntervalMs: HEARTBEAT_MS,
    });
    const worker: Worker = { partitions: new Set(), stop: () => Promise.all([client.close(), run]) };
    const run = consumer.run({ handle: ({ partition, value }) => this.#handle(worker, partition, value) });
    this.workers.add(worker);
  }

  async stop(worker: Worker): Promise<void> {
    this.workers.delete(worker);
    await worker.stop();
  }

  /** Waits until each worker handles records of its own equal share of the partitions. */
  async untilBalanced(): Promise<void> {
    const isBalanced = () => {
      const shares = Array.from(this.workers, ({ partitions }) => [...partitions]);
      for (const { partitions } of this.workers) partitions.clear();
      return (
        shares.every(({ length }) => length === PARTITIONS / shares.length) &&
        new Set(shares.flat()).size === PARTITIONS
      );
    };
    await until('the group is balanced', isBalanced, undefined, 500);
  }

  #handle(worker: Worker, partition: number, value: Buffer | null): void {
    worker.partitions.add(partition);
    this.handled.set(String(value), (this.handled.get(String(value)) ?? 0) + 1);
  }
}

/** Sends numbered records to all partitions. The returned function stops that, and resolves to their number. */
function startLoad(producer: Producer, topic: string): () => Promise<number> {
  let isStopped = false;
  const send = async () => {
    let sent = 0;
    for (; !isStopped; await sleep(20))
      await Promise.all(
        Array.from({ length: 10 * PARTITIONS }, () =>
          producer.send({ topic, partition: sent % PARTITIONS, value: `${sent++}` }),
        ),
      );
    return sent;
  };
  const sending = send();
  return () => {
    isStopped = true;
    return sending;
  };
}

describe.each(kafkaVersions)('Apache Kafka %s', (version) => {
  let kafka: ApacheKafka;
  beforeAll(async () => {
    kafka = await startKafka({ version });
  });
  afterAll(() => kafka.stop());

  /** Starts a KafkaJS group under load. `finish` checks that the group has handled every record. */
  async function start(name: string) {
    const client = await connect({ bootstrap: kafka.bootstrap });
    const service = new Service(kafka.bootstrap, name);
    onTestFinished(
      async () => void (await Promise.all([client.close(), ...[...service.workers].map((each) => each.stop())])),
    );
    await client.admin.createTopic({ name, partitions: PARTITIONS });
    const offsets = Array.from({ length: PARTITIONS }, (_, partition) => ({ topic: name, partition, offset: 0 }));
    await client.admin.alterGroupOffsets(name, offsets);
    const stopLoad = startLoad(client.producer(), name);
    const old = await Promise.all(Array.from({ length: MEMBERS }, () => service.startKafkaJs()));
    await service.untilBalanced();
    const finish = async () => {
      const sent = await stopLoad();
      await expect.poll(() => service.handled.size).toBe(sent);
      await Promise.all([...service.workers].map((worker) => service.stop(worker)));
      const committed = await client.admin.groupOffsets(name);
      expect(committed.map(({ offset }) => offset)).toEqual(offsets.map(() => sent / PARTITIONS));
      const repeated = [...service.handled.values()].filter((count) => count > 1).length;
      process.stdout.write(`${version} ${name}: ${sent} records, none skipped, ${repeated} handled again\n`);
    };
    const leaderLast = old.toSorted((one, other) => {
      const leads = ({ clientId }: typeof one) => Number(service.leaderId.startsWith(clientId));
      return leads(one) - leads(other);
    });
    return { client, service, old: leaderLast, finish };
  }

  test('a group moves to the SDK with its default options', async () => {
    const { client, service, old, finish } = await start('default');
    for (const worker of old) {
      await service.stop(worker);
      await service.startSdk({});
      await service.untilBalanced();
    }
    expect((await client.admin.describeGroups(['default']))[0]!.type).toBe(
      version === '3.9.1' ? 'classic' : 'consumer',
    );
    await finish();
  });

  test('a classic group moves while KafkaJS leads it', async () => {
    const { service, old, finish } = await start('led-by-kafkajs');
    for (const worker of old) {
      await service.stop(worker);
      await service.startSdk({ groupProtocol: 'classic' });
      await service.untilBalanced();
      expect(service.leaderId).toMatch(/^kafkajs/);
    }
    await finish();
  });

  test('the SDK assigns partitions to a member that labels its subscription as KafkaJS before 2.2.2 does', async () => {
    const name = 'mislabeled';
    await using client = await connect({ bootstrap: kafka.bootstrap, groupProtocol: 'classic' });
    await client.admin.createTopic({ name, partitions: 2 });
    const leader = client.consumer({ group: name, topics: [name], heartbeatIntervalMs: HEARTBEAT_MS });
    const run = leader.run({ handle() {} });
    await until('the SDK leads the group', () => leader.assignment.length === 2);
    const old = new kafkajs.Kafka({ brokers: [kafka.bootstrap], logLevel: kafkajs.logLevel.NOTHING }).consumer({
      groupId: name,
      maxWaitTimeInMs: FETCH_WAIT_MS,
      partitionAssigners: [(parts) => ({ ...kafkajs.PartitionAssigners.roundRobin(parts), version: 1 })],
    });
    onTestFinished(() => old.disconnect());
    const joined = new Promise((resolve) => old.on(old.events.GROUP_JOIN, ({ payload }) => resolve(payload)));
    await old.subscribe({ topics: [name] });
    await old.run({ eachMessage: async () => {} });
    expect(await joined).toMatchObject({ isLeader: false, memberAssignment: { [name]: [expect.any(Number)] } });
    await Promise.all([leader.close(), run]);
  });

  test('a classic group moves back and forth while the SDK leads it', async () => {
    const { service, old, finish } = await start('led-by-sdk');
    const replace = async (worker: Worker, startNext: () => Promise<unknown>) => {
      await service.stop(worker);
      await startNext();
      await service.untilBalanced();
    };
    const startSdk = () => service.startSdk({ groupProtocol: 'classic' });
    // The coordinator keeps a leader while it is a member, so the SDK leads once it has been alone.
    await startSdk();
    for (const worker of old) await service.stop(worker);
    await service.untilBalanced();
    const returned = await Promise.all([service.startKafkaJs(), service.startKafkaJs()]);
    await service.untilBalanced();
    for (const worker of returned) {
      expect(service.leaderId).toMatch(/^sdk/);
      await replace(worker, startSdk);
    }
    await finish();
  });
});
