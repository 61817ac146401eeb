import { groupRecords } from '@moldau/kafka-protocol';
import { decodeBatch, isControl, producerEpochOf, producerIdOf } from '@moldau/records';
import { CommittedBatches } from '../../checks/partition/committed-batches.ts';
import type { ClusterWorld } from '../../cluster/cluster-world.ts';
import { CommittedRecords } from '../../history/committed-records.ts';
import type { SeededRandom } from '../../kernel/seeded-random.ts';
import { FAULTS_END, type Party } from '../../run/party.ts';
import { ClusterClient } from '../cluster-client.ts';
import { createTopic } from '../create-topic.ts';
import { NO_ROLLING } from '../pipeline/pipeline-names.ts';
import { ConnectorHistory, connectorChecks, type Logged } from './connector-history.ts';
import { ConnectorHost } from './connector-host.ts';
import { CHANGES, LETTERS_TOPIC, PARTITIONS, POSITIONS_TOPIC, SINK_NAME, VALUES } from './connector-names.ts';
import { drawOutages } from './database-link.ts';
import { SimulatedSink } from './simulated-sink.ts';
import { type Change, SimulatedSource } from './simulated-source.ts';

/** Changes that one partition of the source gets at the same time. */
interface Burst {
  readonly at: number;
  readonly changes: readonly Change[];
}

/** Each costs a transaction, so their number decides what the feature costs. */
const BURSTS = 20;
const BURST_CHANGES_MAX = 5;

const recordsOf = (batch: Buffer) => (isControl(batch) ? [] : decodeBatch(batch));

/** Several hosts copy a simulated source into a topic with `runSource`, and on into a simulated sink with `runSink`. */
export class ConnectorWorkload implements Party {
  readonly checks: NonNullable<Party['checks']>;
  readonly #world: ClusterWorld;
  readonly #source = new SimulatedSource(PARTITIONS.length);
  readonly #bursts: readonly (readonly Burst[])[];
  readonly #histories: readonly ConnectorHistory[];
  readonly #hosts: readonly ConnectorHost[];

  constructor(world: ClusterWorld, random: SeededRandom) {
    const [checks, source, sink] = [connectorChecks(), this.#source, new SimulatedSink()];
    this.#world = world;
    this.checks = Object.values(checks);
    this.#bursts = PARTITIONS.map((partition) => drawBursts(random.fork(`changes ${partition}`)));
    this.#histories = this.#bursts.map((bursts, partition) => {
      const changes = bursts.flatMap((burst) => burst.changes);
      return new ConnectorHistory(checks, partition, changes);
    });
    // A runner would catch a violation, so each check runs in a promise of its own, whose rejection ends the run.
    source.onConfirm = async (partition, position) => this.#histories[partition]!.confirmed(position);
    sink.onStored = async (batch) => this.#histories[batch.partition]!.stored(batch);
    sink.onStale = () => world.observed('stale write to a sink');
    const outages = { source: drawOutages(random.fork('source')), sink: drawOutages(random.fork('sink')) };
    this.#hosts = Array.from({ length: random.pick([2, 2, 3]) }, (_, index) => {
      return new ConnectorHost(world, random.fork(`host ${index}`), { source, sink, outages });
    });
    world.monitor.addChecks(undefined, ({ topicName, partition }) => {
      const listener = this.#listenerOf(topicName, partition);
      return listener === undefined ? [] : [new CommittedBatches(listener)];
    });
  }

  start(): void {
    const { scheduler, addresses } = this.#world;
    for (const [partition, bursts] of this.#bursts.entries())
      for (const { at, changes } of bursts)
        scheduler.at(at, scheduler.world, 'change the source', () => this.#source.append(partition, changes));
    this.#world.addClient().start(async (ports) => {
      const configs = new Map(Object.entries({ ...NO_ROLLING, 'min.insync.replicas': '2' }));
      const create = (name: string, partitions: number) => {
        const spec = { name, partitions, replicationFactor: 3, configs };
        return new Promise((resolve) => createTopic(new ClusterClient(ports, addresses), spec, resolve));
      };
      await Promise.all([create(CHANGES.name, PARTITIONS.length), create(LETTERS_TOPIC, 1)]);
      for (const host of this.#hosts) host.start();
    });
  }

  get waitsFor(): string | undefined {
    return this.#histories.map(({ waitsFor }) => waitsFor).find(Boolean);
  }

  readAll(): void {
    for (const history of this.#histories) history.checkAtRest();
  }

  #listenerOf(topic: string, partition: number): ((batch: Buffer) => void) | undefined {
    if (topic === CHANGES.name || topic === POSITIONS_TOPIC) return followSource(topic, this.#histories[partition]!);
    if (topic === LETTERS_TOPIC) return (batch) => this.#addLetters(batch);
    return topic === '__consumer_offsets' ? (batch) => this.#addOffsets(batch) : undefined;
  }

  #addLetters(batch: Buffer): void {
    for (const { key, headers } of recordsOf(batch)) {
      const partition = Number(String(new Map(headers).get('x-original-partition')));
      this.#histories[partition]!.deadLetter(Number(String(key)));
    }
  }

  #addOffsets(batch: Buffer): void {
    for (const { key, value } of recordsOf(batch)) {
      const record = groupRecords.decode(key!, value);
      if (record?.type === 'OffsetCommit' && record.key.group === SINK_NAME && record.value !== null)
        this.#histories[record.key.partition]!.groupCommitted(Number(record.value.offset));
    }
  }
}

/** Returns the listener for the committed batches of a partition that the source writes. */
function followSource(topic: string, history: ConnectorHistory): (batch: Buffer) => void {
  const committed = new CommittedRecords(false);
  return (batch) => {
    const visible = new Set<Logged['status']>(committed.add(batch));
    const transaction = `producer ${producerIdOf(batch)} in epoch ${producerEpochOf(batch)}`;
    for (const { offset, key, value } of recordsOf(batch)) {
      const status = committed.at(offset)!;
      if (topic === CHANGES.name) history.records.push({ status, transaction, position: Number(String(key)) });
      else if (String(key) === 'position')
        history.positions.push({ status, transaction, position: JSON.parse(String(value)).position });
    }
    for (const record of history.records) if (visible.has(record.status)) history.becameVisible(record);
  };
}

/** The last burst follows the faults and has every kind of change, so that each check has something to compare. */
function drawBursts(random: SeededRandom): Burst[] {
  const unusual = [undefined, undefined, VALUES.invalid, VALUES.malformed];
  const drawChange = () => (random.chance(0.3) ? random.pick(unusual) : VALUES.valid);
  const times = Array.from({ length: BURSTS }, () => random.between(0, FAULTS_END)).sort((a, b) => a - b);
  return [
    ...times.map((at) => ({ at, changes: Array.from({ length: 1 + random.integer(BURST_CHANGES_MAX) }, drawChange) })),
    { at: FAULTS_END + 1000, changes: random.shuffle([VALUES.valid, ...unusual]) },
  ];
}
