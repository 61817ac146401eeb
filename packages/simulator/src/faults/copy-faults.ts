import { NO_LEADER, type NodeId, type Uuid } from '@moldau/core';
import { type ClusterImage, isSuperseded, peerAddress } from '@moldau/metadata';
import { fail } from '../checks/violation.ts';
import { currentMembers } from '../cluster/membership.ts';
import type { NodeCopy } from '../cluster/node-copy.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { Fault, FaultContext } from './fault-context.ts';

/** A clone must stop before it can make use of its original's failure. */
const CLONE_POLL_MS = 5;
const CLONES_MAX = 3;
/** The age of the snapshot from which a clone starts, and how long it may be unable to reach its original. */
const CLONE_AFTER_MS = [200, 800] as const;
const CLONE_CUT_MS = 1700;
const POLL_MS = 50;
const FORMER_IN_PLACE_MS = 4000;

/**
 * Copies of running nodes start at other addresses. A clone must take neither the registration nor the vote of its
 * original (R37). That is promised only while the original responds to its leader, so each waits until the cluster is
 * undisturbed, and any trouble ends it.
 */
export const clonesStart: Fault = (context, random) => {
  const clones: NodeCopy[] = [];
  let endClone: (() => void) | undefined;
  const startNext = () => {
    if (endClone !== undefined || !disturbances(context) || !leadership(context)) return true;
    const original = random.pick(currentMembers(context.members, context.image));
    const clone = context.copyOf(original, `clone-${clones.length + 1}`);
    clones.push(clone);
    const ended = () => {
      clone.stop();
      endClone = undefined;
    };
    endClone = every(context, CLONE_POLL_MS, ended, cloneSteps(context, random, original.id, clone));
    return true;
  };
  const isWanted = () => clones.filter(({ hasStarted }) => hasStarted).length < CLONES_MAX;
  return every(
    context,
    POLL_MS,
    () => endClone?.(),
    () => !isWanted() || startNext(),
  );
};

/** Returns a function that starts the clone at its time and checks R37. It returns false when the clone must end. */
function cloneSteps(context: FaultContext, random: SeededRandom, id: NodeId, clone: NodeCopy): () => boolean {
  const { scheduler, network, machines } = context;
  const { machine } = clone;
  const before = { disturbances: disturbances(context), leadership: leadership(context) };
  const startAt = scheduler.now + random.between(...CLONE_AFTER_MS);
  // The clone then passes the check at its start, and the quorum must reject it.
  const isCutOff = random.chance(0.75);
  const links = isCutOff ? machines.map(({ name }) => network.link(machine.name, name)) : [];
  for (const link of links) link.cut(scheduler.now);
  return () => {
    if (disturbances(context) !== before.disturbances) return false;
    const addresses = addressesOf(context.image, id);
    if (addresses.some((address) => address?.startsWith(machine.name))) {
      const what = `node ${id} still runs, but its broker, controller and voter are at ${addresses}`;
      fail('R37 a copy does not displace its original', what);
    }
    if (leadership(context) !== before.leadership) return false;
    if (scheduler.now < startAt) return true;
    if (!clone.hasStarted) clone.start();
    if (links.length > 0 && (clone.hasOpened || scheduler.now > startAt + CLONE_CUT_MS)) {
      for (const link of links.splice(0)) link.heal();
      context.observed('clone runs');
    }
    if (machine.incarnation === undefined) context.observed(clone.hasOpened ? 'clone halted' : 'clone did not start');
    return machine.incarnation !== undefined;
  };
}

/** Undefined while a fault affects a node or its links. Otherwise a text that each restart and reset changes. */
function disturbances({ members, image, network, scheduler }: FaultContext): string | undefined {
  const machines = currentMembers(members, image).map(({ machine }) => machine);
  if (machines.some(({ incarnation, troubledUntil }) => !incarnation || troubledUntil > scheduler.now))
    return undefined;
  const resets = network.resetsAmong(machines.map(({ name }) => name));
  return resets === undefined ? undefined : `${resets} ${machines.map(({ incarnation }) => incarnation!.number)}`;
}

/** The leader of the quorum and its epoch, if all nodes follow it and all brokers are active. */
function leadership(context: FaultContext): string | undefined {
  const views = new Set<string | undefined>();
  for (const { machine } of currentMembers(context.members, context.image)) {
    const node = context.nodeOn(machine);
    if (node === undefined || (node.broker !== undefined && node.broker.state !== 'active')) return undefined;
    const { leader, epoch } = node.quorum.status();
    views.add(leader === NO_LEADER ? undefined : `${leader} ${epoch}`);
  }
  return views.size === 1 ? [...views][0] : undefined;
}

/** The addresses under which the committed metadata knows the node. */
function addressesOf({ brokers, controllers, voters }: ClusterImage, id: NodeId): (string | undefined)[] {
  return [peerAddress(brokers.get(id)), controllers.get(id)?.address, voters?.find((key) => key.id === id)?.address];
}

/**
 * An empty disk replaces that of a node. Later the former one starts again: on another machine while the other faults
 * go on, or for a few seconds in place of its successor. It must neither register nor vote (R38).
 */
export const replacedMachineReturns: Fault = (context, random, target) => {
  const member = context.members.find(({ machine }) => machine === target)!;
  const { id, directoryId } = member;
  if (directoryId === undefined || context.image.voters === undefined || !context.replaceDisk(target)) return undefined;
  const isInPlace = random.chance(0.3);
  const former = context.copyOf(member, isInPlace ? target.name : `former-${target.name}`);
  let startedAt: number | undefined;
  let startSuccessor = () => {};
  const stop = () => {
    former.stop();
    startSuccessor();
  };
  return every(context, POLL_MS, stop, () => {
    const { image, scheduler } = context;
    const role = roleOfDirectory(image, id, directoryId);
    if (startedAt !== undefined) {
      if (role !== undefined) fail('R38 a replaced directory stays out', `that of node ${id} is ${role} again`);
      return isSuperseded(image, id, directoryId) && !(isInPlace && scheduler.now > startedAt + FORMER_IN_PLACE_MS);
    }
    // Until its vote is removed, the former directory is rightly a voter.
    if (role !== undefined || !isSuperseded(image, id, directoryId) || target.incarnation === undefined) return true;
    if (isInPlace) {
      startSuccessor = context.keepDown(target);
      target.crash('process');
    }
    former.start();
    startedAt = scheduler.now;
    context.observed('replaced directory returned');
    return true;
  });
};

function roleOfDirectory({ brokers, controllers, voters }: ClusterImage, id: NodeId, directoryId: Uuid) {
  if (brokers.get(id)?.directoryIds.includes(directoryId)) return 'a broker';
  if (controllers.get(id)?.directoryId === directoryId) return 'a controller';
  return voters?.some((key) => key.directoryId === directoryId) ? 'a voter' : undefined;
}

/** Calls `goesOn` periodically, until it returns false or the returned function is called. Then it calls `end`. */
function every({ scheduler }: FaultContext, ms: number, end: () => void, goesOn: () => boolean): () => void {
  const later = () =>
    scheduler.after(ms, scheduler.world, 'watch a copy', () => {
      if (goesOn()) next = later();
      else end();
    });
  let next = later();
  return () => {
    next.cancel();
    end();
  };
}
