import { setTimeout as sleep } from 'node:timers/promises';
import kafkajs from 'kafkajs';
import { Ledger } from '../../kit/load/ledger.ts';
import { NumberedLoad } from '../../kit/load/numbered-load.ts';
import { readAll } from '../../kit/load/read-all.ts';
import { verify } from '../../kit/load/verify.ts';
import { compareReplicas } from '../../kit/replica-bytes.ts';
import { until, within } from '../../kit/until.ts';
import type { Scenario } from '../scenario.ts';

const PAUSE_MS = 15_000;
const BEFORE = 5000;
const LEADER = 1;
const assignment = [[LEADER, 2, 3]];

/**
 * A leader is paused until another is elected, and resumes with requests in its sockets. A KafkaJS producer waits for
 * the old leader all that time. The new leader must have every record that the old one acknowledges.
 */
export const leaderPaused: Scenario = {
  name: 'leader-paused',
  async run(context) {
    const cluster = context.cluster();
    await cluster.up();
    const client = await cluster.connect();
    await client.admin.createTopics(['web', 'patient'].map((name) => ({ name, assignment })));
    const ledger = new Ledger('web', 1);
    const load = new NumberedLoad(client, ledger);
    const patient = await PatientProducer.connect(cluster.node(LEADER).client);
    await until('the load makes progress', () => load.acknowledged >= BEFORE);

    cluster.node(LEADER).signal('SIGSTOP');
    const wakeAt = performance.now() + PAUSE_MS;
    for (let number = 0; number < 100; number++) patient.send(`${number}`);
    const { acknowledged } = load;
    await until('another leader acknowledges', () => load.acknowledged >= acknowledged + BEFORE);
    await sleep(Math.max(0, wakeAt - performance.now()));
    cluster.node(LEADER).signal('SIGCONT');

    const results = await within('the old leader responds', patient.close());
    await load.stop();
    const stored = new Set((await readAll(client, 'patient')).map(({ value }) => String(value)));
    const lost = results.acknowledged.filter((value) => !stored.has(value));
    if (lost.length > 0) throw new Error(`acknowledged by the old leader alone: ${lost}`);
    const bytes = await compareReplicas(cluster, client, 'web');
    await compareReplicas(cluster, client, 'patient');
    await verify(client, ledger);
    const gap = Math.round(load.producer.metrics.longestGapMs);
    return `${ledger.acknowledged} records, longest gap ${gap} ms, the old leader rejected ${results.rejected} of 100, ${bytes} bytes equal`;
  },
};

/** Sends each record once, to the broker that was the leader when it connected. */
class PatientProducer {
  readonly #producer: kafkajs.Producer;
  readonly #results: Promise<void>[] = [];
  readonly #acknowledged: string[] = [];
  #rejected = 0;

  private constructor(producer: kafkajs.Producer) {
    this.#producer = producer;
  }

  static async connect(broker: string): Promise<PatientProducer> {
    const { Kafka, logLevel } = kafkajs;
    const kafka = new Kafka({ brokers: [broker], requestTimeout: 60_000, logLevel: logLevel.NOTHING });
    const producer = kafka.producer({ retry: { retries: 0 } });
    await producer.connect();
    await producer.send({ topic: 'patient', acks: -1, messages: [{ value: 'first' }] }); // caches the leader
    return new PatientProducer(producer);
  }

  send(value: string): void {
    const sent = this.#producer.send({ topic: 'patient', acks: -1, messages: [{ value }] });
    this.#results.push(
      sent.then(
        () => void this.#acknowledged.push(value),
        () => void this.#rejected++,
      ),
    );
  }

  /** Resolves when every record is acknowledged or rejected. */
  async close() {
    await Promise.all(this.#results);
    await this.#producer.disconnect();
    return { acknowledged: this.#acknowledged, rejected: this.#rejected };
  }
}
