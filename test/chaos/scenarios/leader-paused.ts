import { setTimeout as sleep } from 'node:timers/promises';
import kafkajs from 'kafkajs';
import { compareReplicas } from '../../kit/replica-bytes.ts';
import { until, within } from '../../kit/until.ts';
import { Ledger } from '../kit/ledger.ts';
import { NumberedLoad } from '../kit/numbered-load.ts';
import { readAll } from '../kit/read-all.ts';
import { verify } from '../kit/verify.ts';
import type { Scenario } from '../scenario.ts';

const PAUSE_MS = 15_000;
const BEFORE = 5000;
const LEADER = 1;
const assignment = [[LEADER, 2, 3]];

/**
 * A leader stands still until there is another, and wakes up with requests in its sockets. The patient client is a
 * foreign one, which waits for the old leader all that time: what that acknowledges the new leader must have.
 */
export const leaderPaused: Scenario = {
  name: 'leader-paused',
  async run(stage) {
    const cluster = stage.cluster();
    await cluster.up();
    const client = await cluster.client();
    await client.admin.createTopics(['web', 'patient'].map((name) => ({ name, assignment })));
    const ledger = new Ledger('web', 1);
    const load = new NumberedLoad(client, ledger);
    const patient = await PatientProducer.connect(cluster.node(LEADER).client);
    await until('the load goes on', () => load.acknowledged >= BEFORE);

    cluster.pause(LEADER);
    const wakeAt = performance.now() + PAUSE_MS;
    for (let number = 0; number < 100; number++) patient.send(`${number}`);
    const { acknowledged } = load;
    await until('another leader acknowledges', () => load.acknowledged >= acknowledged + BEFORE);
    await sleep(Math.max(0, wakeAt - performance.now()));
    cluster.resume(LEADER);

    const answers = await within('the old leader answers', patient.close());
    await load.stop();
    const there = new Set((await readAll(client, 'patient')).map(({ value }) => String(value)));
    const empty = answers.acknowledged.filter((value) => !there.has(value));
    if (empty.length > 0) throw new Error(`acknowledged by the old leader alone: ${empty}`);
    const bytes = await compareReplicas(cluster, client, 'web');
    await compareReplicas(cluster, client, 'patient');
    await verify(client, ledger);
    const gap = Math.round(load.producer.metrics.longestGapMs);
    return `${ledger.acknowledged} records, longest gap ${gap} ms, the old leader refused ${answers.refused} of 100, ${bytes} bytes equal`;
  },
};

/** Sends each record once, to whom it took for the leader at first. */
class PatientProducer {
  readonly #producer: kafkajs.Producer;
  readonly #answers: Promise<void>[] = [];
  readonly #acknowledged: string[] = [];
  #refused = 0;

  private constructor(producer: kafkajs.Producer) {
    this.#producer = producer;
  }

  static async connect(broker: string): Promise<PatientProducer> {
    const { Kafka, logLevel } = kafkajs;
    const kafka = new Kafka({ brokers: [broker], requestTimeout: 60_000, logLevel: logLevel.NOTHING });
    const producer = kafka.producer({ retry: { retries: 0 } });
    await producer.connect();
    await producer.send({ topic: 'patient', acks: -1, messages: [{ value: 'first' }] }); // it knows the leader now
    return new PatientProducer(producer);
  }

  send(value: string): void {
    const sent = this.#producer.send({ topic: 'patient', acks: -1, messages: [{ value }] });
    this.#answers.push(
      sent.then(
        () => void this.#acknowledged.push(value),
        () => void this.#refused++,
      ),
    );
  }

  /** Resolves to the fate of all records when each has one. */
  async close() {
    await Promise.all(this.#answers);
    await this.#producer.disconnect();
    return { acknowledged: this.#acknowledged, refused: this.#refused };
  }
}
