import { runAfter } from '@moldau/core';
import { hasOperations, isDecommissioning, mayReceiveReplicas, ResourceType } from '@moldau/metadata';
import { unmetGoal } from '../checks/goals-at-rest.ts';
import type { ClusterWorld } from '../cluster/cluster-world.ts';
import { currentMembers } from '../cluster/membership.ts';
import { scheduleMajorityLoss } from '../faults/majority-loss.ts';
import { limitDisk, type SmallDiskOptions } from '../faults/small-disk.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import { FAULTS_END, type Party } from '../run/party.ts';
import { Decommissions } from './decommissions.ts';
import { EXPENDABLE_TOPIC } from './expendable-topic.ts';
import { LastCopyLoss, type LastCopyOptions } from './last-copy-loss.ts';
import { NodeOperator } from './node-operator.ts';

export interface ResizingOptions {
  /** Whether operators resize the quorum, and whether they set goals for brokers. */
  readonly changesVoters: boolean;
  readonly changesBrokers: boolean;
  /** The mean pause between two tasks of one operator. */
  readonly pauseMs: number;
  /** When the nodes of a cluster that began without `operations.version` start to be upgraded. */
  readonly upgradeAtMs: number;
  /** If set, a majority of the voters is destroyed at the first possible moment after this time. */
  readonly majorityLostAtMs?: number;
  /** Set if a node with the last copy of a partition is decommissioned while it is down. */
  readonly lastCopy?: LastCopyOptions;
  /** Set if a node has little space. */
  readonly smallDisk?: SmallDiskOptions;
}

const OPERATORS = 2;
const POLL_MS = 1000;
/** The replication factor of all topics, and so the number of brokers that the cluster needs. */
const BROKERS_MIN = 3;
/** O5: the balancer must come to rest. It starts to even the load 60 s after the last change of a broker. */
const STABLE_MS = 65_000;
const WITHOUT_MOVES_MS = 30_000;

/** Two operators change the cluster at once. At the end one of them removes what would rightly block the controller. */
export class ResizingWorkload implements Party {
  /** A cluster that has changed must also heal, even its load, and then stay at rest. */
  readonly settlingMs = 240_000;
  readonly #world: ClusterWorld;
  readonly #random: SeededRandom;
  readonly #options: ResizingOptions;
  readonly #operators: NodeOperator[] = [];
  readonly #decommissions: Decommissions;
  #isStopped = false;
  #brokerChangedAt = 0;
  #replicaMovedAt = 0;

  constructor(world: ClusterWorld, random: SeededRandom, options: ResizingOptions) {
    this.#random = random;
    this.#world = world;
    this.#options = options;
    this.#decommissions = new Decommissions(world, random.fork('decommissions'));
  }

  start(): void {
    const world = this.#world;
    const { scheduler, addresses: brokers } = world;
    const decommissions = this.#decommissions;
    const options = { brokers, nodeIds: world.members.map(({ id }) => id), decommissions, ...this.#options };
    for (let index = 0; index < OPERATORS; index++)
      world.addClient().start((ports) => {
        const operator = new NodeOperator(ports, options);
        this.#operators.push(operator);
        const poll = () => {
          const task = this.#isStopped && !operator.isBusy ? this.#finalTask(operator) : undefined;
          if (task !== undefined) operator.run(task);
          runAfter(ports, POLL_MS, poll);
        };
        if (index === 0) poll();
      });
    scheduler.at(this.#options.upgradeAtMs, scheduler.world, 'upgrade', () => this.#upgradeNext());
    const { majorityLostAtMs, lastCopy, smallDisk } = this.#options;
    if (lastCopy !== undefined)
      new LastCopyLoss(world, this.#random.fork('last copy'), decommissions, lastCopy).start();
    if (smallDisk !== undefined) limitDisk(world, smallDisk);
    if (majorityLostAtMs !== undefined) scheduleMajorityLoss(world, this.#random, majorityLostAtMs, FAULTS_END);
    world.monitor.onDelta((delta) => {
      if (delta.brokers.size + delta.nodeGoals.size > 0) this.#brokerChangedAt = scheduler.now;
      for (const { before, after } of delta.partitions())
        if (String(before?.replicas) !== String(after?.replicas)) this.#replicaMovedAt = scheduler.now;
    });
  }

  endFaults(): void {
    this.#isStopped = true;
    for (const operator of this.#operators) operator.stop();
  }

  /** After the faults: describes what is unfinished, or returns undefined. */
  get waitsFor(): string | undefined {
    const { scheduler, members, image } = this.#world;
    if (scheduler.now < this.#brokerChangedAt + STABLE_MS) return 'brokers or their goals are still changing';
    if (scheduler.now < this.#replicaMovedAt + WITHOUT_MOVES_MS) return 'replicas are still moving';
    if ([...this.#operators, this.#decommissions].some(({ isBusy }) => isBusy))
      return 'a task of an operator has not completed';
    return unmetGoal(members, image);
  }

  /** Restarts one node with the new features, and the next a little later. */
  #upgradeNext(): void {
    const { scheduler, members } = this.#world;
    const member = members.find(({ isUpgraded }) => !isUpgraded);
    if (member === undefined) return;
    member.isUpgraded = true;
    if (member.running?.incarnation.alive) this.#world.restart(member.machine);
    else if (member.machine.incarnation !== undefined) member.isUpgraded = false; // It is starting with its old version.
    scheduler.after(2 * POLL_MS, scheduler.world, 'upgrade', () => this.#upgradeNext());
  }

  #finalTask(operator: NodeOperator): (() => Promise<unknown>) | undefined {
    const { members, image } = this.#world;
    if (image.topicNamed(EXPENDABLE_TOPIC)) return () => operator.admin.deleteTopics([EXPENDABLE_TOPIC]);
    const spare = members.find(({ presence }) => presence === 'spare');
    if (spare !== undefined && hasOperations(image)) return async () => this.#world.join(spare);
    const mode = image.configs.of(ResourceType.BROKER, '').get('balancer.mode');
    if (!hasOperations(image) || mode === 'off') return () => operator.setForCluster('balancer.mode', 'full');
    const staying = currentMembers(members, image).filter(({ id }) => !isDecommissioning(image, id));
    const cordoned = staying.find(({ id }) => !mayReceiveReplicas(image, id));
    if (cordoned !== undefined) return () => operator.uncordon(cordoned.id);
    const leaving = members.find((member) => member.presence === 'present' && !staying.includes(member));
    if (staying.length < BROKERS_MIN) return () => operator.admin.recommissionNodes([leaving!.id]);
    // O4: the controller does not heal by itself while several brokers are absent.
    const lost = members.filter(({ id, presence }) => presence === 'lost' && image.brokers.has(id)).map(({ id }) => id);
    if (lost.length < 2 || lost.every((id) => isDecommissioning(image, id))) return undefined;
    return () => operator.admin.decommissionNodes(lost);
  }
}
