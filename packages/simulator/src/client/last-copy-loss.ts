import { Cluster } from '@moldau/client';
import { NO_LEADER, type Ports, sleep } from '@moldau/core';
import { hasOperations, mayReceiveReplicas } from '@moldau/metadata';
import { LOG_DIRECTORY, OTHER_LOG_DIRECTORIES } from '../checks/stored-batches.ts';
import type { ClusterMember } from '../cluster/cluster-member.ts';
import type { ClusterWorld } from '../cluster/cluster-world.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import { FAULTS_END } from '../run/party.ts';
import { attempt } from './attempt.ts';
import type { Decommissions } from './decommissions.ts';
import { EXPENDABLE_TOPIC } from './expendable-topic.ts';

export interface LastCopyOptions {
  readonly fromMs: number;
  /** What happens to the partition's second replica, if it has one, while the first is down. */
  readonly second: 'none' | 'emptied' | 'in doubt';
}

/** The other topics have three replicas, which must find a place without the node that leaves. */
const BROKERS_MIN = 4;
const LATEST_START_MS = FAULTS_END - 8000;
const DOWN_MS = 18_000;
const CALL_MS = 4000;
const POLL_MS = 200;
const RETRY_MS = 3000;
const RECORDS = 5;

/**
 * Puts the last complete copy of a partition on a node that is down, and decommissions that node with
 * `--accept-data-loss`. The node returns and the topic is deleted afterward, so that neither blocks another goal.
 */
export class LastCopyLoss {
  readonly #world: ClusterWorld;
  readonly #random: SeededRandom;
  readonly #decommissions: Decommissions;
  readonly #options: LastCopyOptions;

  constructor(world: ClusterWorld, random: SeededRandom, decommissions: Decommissions, options: LastCopyOptions) {
    this.#world = world;
    this.#random = random;
    this.#decommissions = decommissions;
    this.#options = options;
  }

  start(): void {
    const { scheduler, addresses } = this.#world;
    const machine = this.#world.addClient();
    machine.start(async (ports) => {
      await sleep(ports, this.#options.fromMs);
      const cluster = new Cluster({ bootstrap: addresses, defaultApiTimeoutMs: CALL_MS }, ports);
      for (let hasRun = false; !hasRun && scheduler.now < LATEST_START_MS; await sleep(ports, RETRY_MS / 3)) {
        hasRun = (await attempt(this.#run(cluster, ports))) === true;
        if (this.#partition !== undefined) await attempt(cluster.admin.deleteTopics([EXPENDABLE_TOPIC]));
      }
    });
    // The operator deletes what is left of the topic.
    scheduler.at(FAULTS_END, scheduler.world, 'end the loss of a last copy', () => machine.crash('process'));
  }

  get #partition() {
    return this.#world.image.topicNamed(EXPENDABLE_TOPIC)?.partitions[0];
  }

  /** Returns false if the cluster was not ready for it. */
  async #run(cluster: Cluster, ports: Ports): Promise<boolean> {
    const { scheduler } = this.#world;
    const { second } = this.#options;
    const [holder, other] = this.#pickBrokers();
    if (holder === undefined || other === undefined) return false;
    const assignment = [second === 'none' ? [holder.id] : [holder.id, other.id]];
    const configs = { 'min.insync.replicas': second === 'in doubt' ? '2' : '1' };
    await cluster.admin.createTopic({ name: EXPENDABLE_TOPIC, assignment, configs });
    const producer = cluster.producer();
    for (let sent = 0; sent < RECORDS; sent++) await producer.send({ topic: EXPENDABLE_TOPIC, value: 'at risk' });
    if (scheduler.now >= LATEST_START_MS) return false;

    const end = Math.min(scheduler.now + DOWN_MS, FAULTS_END);
    const until = async (holds: () => boolean, limit = end) => {
      while (!holds() && scheduler.now < limit) await sleep(ports, POLL_MS);
      return holds();
    };
    const restartHolder = this.#shutDown(holder, end);
    await until(() => holder.machine.incarnation === undefined);
    if (second !== 'none') {
      const restartOther = this.#shutDown(other, end);
      if (second === 'in doubt') other.machine.crash('process');
      else if (await until(() => other.machine.incarnation === undefined)) this.#emptyReplica(other);
      restartOther();
    }
    await until(() => this.#partition?.leader === NO_LEADER);
    const hasLeft = () => this.#partition?.replicas.includes(holder.id) !== true;
    while (scheduler.now < end && !hasLeft()) {
      if (this.#partition?.leader === NO_LEADER) this.#decommissions.start([holder.id], true);
      await until(hasLeft, Math.min(end, scheduler.now + RETRY_MS));
    }
    restartHolder();
    return true;
  }

  /** Returns the usable brokers with the one that will leave first, or none if they are too few. A spare then joins. */
  #pickBrokers(): ClusterMember[] {
    const { image, members, currentMembers } = this.#world;
    if (!hasOperations(image)) return [];
    const usable = currentMembers.filter(
      ({ id, machine }) => this.#world.nodeOn(machine)?.broker?.state === 'active' && mayReceiveReplicas(image, id),
    );
    if (usable.length > BROKERS_MIN) return this.#random.shuffle(usable);
    // All others must take replicas, so one with a small disk is the one that leaves.
    if (usable.length === BROKERS_MIN)
      return this.#random.shuffle(usable).sort((a, b) => b.machine.disk.foreignBytes - a.machine.disk.foreignBytes);
    const spare = members.find(({ presence }) => presence === 'spare');
    if (spare !== undefined) this.#world.join(spare);
    return [];
  }

  /** Returns a function that starts the node again. That happens at `end` at the latest. */
  #shutDown({ machine }: ClusterMember, end: number): () => void {
    const { scheduler } = this.#world;
    const release = this.#world.keepDown(machine);
    this.#world.restart(machine);
    scheduler.at(end, scheduler.world, 'start', release);
    return release;
  }

  #emptyReplica({ machine }: ClusterMember): void {
    if (this.#partition !== undefined) this.#world.monitor.giveUp(this.#partition.topicId);
    for (const path of [LOG_DIRECTORY, ...OTHER_LOG_DIRECTORIES])
      machine.disk.tree.lose(`${path}/${EXPENDABLE_TOPIC}-0`);
  }
}
