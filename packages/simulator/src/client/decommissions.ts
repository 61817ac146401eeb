import { Cluster } from '@moldau/client';
import { type NodeId, type Ports, sleep } from '@moldau/core';
import { type ClusterImage, type ImageDelta, isDataLossAccepted } from '@moldau/metadata';
import { DecommissionWatch, decommission } from '@moldau/operations';
import { uncleanElection } from '../checks/image/clean-elections.ts';
import { failIncomplete, failUnshown } from '../checks/procedure-checks.ts';
import type { ClusterWorld } from '../cluster/cluster-world.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import { attempt } from './attempt.ts';
import { EXPENDABLE_TOPIC } from './expendable-topic.ts';

const CALL_MS = 4000;
const POLL_MS = 500;
/** The `--timeout` of the command. */
const WAIT_MS = 30_000;
/** The longest time for which an operator reads a preview. The cluster changes meanwhile. */
const READING_MS = 1000;
const INTERRUPTED = { chance: 0.2, withinMs: 2000 };

/** Runs `moldau node decommission`, first as a preview and then with `--execute --wait`, and checks PR1 and PR2. */
export class Decommissions {
  readonly #world: ClusterWorld;
  readonly #random: SeededRandom;
  /** The partitions that the previews of executed commands have named. */
  readonly #shown = new Set<string>();
  /** For each running command, those of its nodes that have not yet been seen without any role. */
  readonly #commands = new Set<Set<number>>();

  constructor(world: ClusterWorld, random: SeededRandom) {
    this.#world = world;
    this.#random = random;
    world.monitor.onDelta((delta) => {
      this.#noteDepartures();
      this.#checkLosses(delta);
    });
  }

  get isBusy(): boolean {
    return this.#commands.size > 0;
  }

  /** Starts the command on a machine of its own. If that machine crashes, the operator repeats the command. */
  start(ids: readonly number[], acceptDataLoss: boolean): void {
    const { scheduler } = this.#world;
    const machine = this.#world.addClient();
    const present = new Set(ids);
    this.#commands.add(present);
    this.#noteDepartures();
    const end = () => {
      machine.crash('process');
      return this.#commands.delete(present);
    };
    machine.start(async (ports) => {
      await attempt(this.#run(ports, ids, acceptDataLoss, present));
      scheduler.after(0, scheduler.world, 'end a decommission command', end);
    });
    if (!this.#random.chance(INTERRUPTED.chance)) return;
    scheduler.after(this.#random.between(0, INTERRUPTED.withinMs), scheduler.world, 'interrupt a command', () => {
      if (!end()) return;
      this.#world.observed('decommission interrupted');
      this.start(ids, acceptDataLoss);
    });
  }

  async #run(ports: Ports, ids: readonly number[], acceptDataLoss: boolean, present: Set<number>): Promise<void> {
    const world = this.#world;
    const { admin } = new Cluster({ bootstrap: world.addresses, defaultApiTimeoutMs: CALL_MS }, ports);
    const { losses } = await decommission(admin, { ids, acceptDataLoss, execute: false });
    if (losses.some((name) => !name.startsWith(`${EXPENDABLE_TOPIC}-`))) return world.observed('data loss declined');
    await sleep(ports, ports.random.next() * READING_MS);
    const partitions = acceptDataLoss ? losses : undefined;
    for (const name of partitions ?? []) this.#shown.add(name);
    const { leaving } = await decommission(admin, { ids, acceptDataLoss, partitions, execute: true });
    const watch = new DecommissionWatch(leaving);
    for (const end = ports.clock.now() + WAIT_MS; ports.clock.now() < end; await sleep(ports, POLL_MS)) {
      const described = await attempt(admin.describeNodes());
      const state = described && watch.progress(described.nodes).state;
      if (state === 'canceled') return;
      if (state !== 'finished') continue;
      for (const id of present)
        failIncomplete(`the decommission of node ${id} has finished, but ${roleOf(world.image, id as NodeId)}`);
      if (leaving.length > 0) world.observed('decommission finished');
      return;
    }
  }

  /** Another operator may recommission a node before the command has seen it leave. */
  #noteDepartures(): void {
    for (const present of this.#commands)
      for (const id of present) if (roleOf(this.#world.image, id as NodeId) === undefined) present.delete(id);
  }

  #checkLosses(delta: ImageDelta): void {
    const { image, monitor } = this.#world;
    for (const { before, after } of delta.partitions()) {
      if (before === undefined || after === undefined || !uncleanElection(image, before, after)) continue;
      const topic = image.topics.get(after.topicId)!.name;
      const name = `${topic}-${after.partition}`;
      const hasConsent = before.replicas.some((id) => isDataLossAccepted(image, id));
      // P14 reports this one.
      if (!hasConsent && topic !== EXPENDABLE_TOPIC) continue;
      if (!hasConsent || !this.#shown.has(name)) {
        const records = monitor.committedTo(after.topicId, after.partition);
        const why = hasConsent ? 'no preview of the decommission named it' : 'no consent is in force';
        failUnshown(`${name} was given up with ${records} committed records, but ${why}: ${JSON.stringify(before)}`);
      }
      monitor.giveUp(after.topicId);
      this.#world.observed('last copy given up');
    }
  }
}

/** Describes something that the node still is in the committed metadata. */
function roleOf(image: ClusterImage, id: NodeId): string | undefined {
  for (const { name, partitions } of image.topics.values())
    for (const { partition, leader, replicas } of partitions)
      if (leader === id || replicas.includes(id))
        return `it ${leader === id ? 'leads' : 'has a replica of'} ${name}-${partition}`;
  if (image.voters?.some((voter) => voter.id === id)) return 'it votes';
  return image.brokers.has(id) ? 'it is a registered broker' : undefined;
}
