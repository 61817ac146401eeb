import type { ClusterMember } from '../cluster/cluster-member.ts';
import { currentMembers } from '../cluster/membership.ts';
import type { Fault } from './fault-context.ts';

const NOTHING_TO_UNDO = () => {};
/** The range of the delay between the append of a voter set and the crash: before its flush, fetch or commit. */
const CRASH_DELAY_MS = [0.1, 30] as const;
const SAMPLE_MS = 5;
const WATCH_MS = 15_000;

/** A spare machine starts with an empty disk and a list of seeds. */
export const nodeJoins: Fault = (context) => {
  const spare = context.members.find(({ presence }) => presence === 'spare');
  // A node runs the former version until its shutdown is complete, and as the leader it would reject the join.
  const hasUpgraded = ({ isUpgraded, machine }: ClusterMember) =>
    isUpgraded && context.nodeOn(machine)?.configuration['operations.version.enable'] !== false;
  if (spare === undefined || !context.members.every(hasUpgraded)) return undefined;
  context.join(spare);
  return NOTHING_TO_UNDO;
};

export const nodeLost: Fault = (context, _random, target) =>
  context.loseMachine(target) ? NOTHING_TO_UNDO : undefined;

/** The node restarts with another peer address, and no other node's settings change. */
export const addressChange: Fault = (context, _random, target) => {
  // Static voters are found only by the addresses in the settings.
  if (target.incarnation === undefined || context.image.voters === undefined) return undefined;
  // So is the cluster, by a node that has not joined it yet.
  const { brokers, controllers } = context.image;
  const isJoining = ({ id, machine }: ClusterMember) =>
    machine.incarnation !== undefined && !brokers.has(id) && !controllers.has(id);
  if (context.members.some(isJoining)) return undefined;
  target.crash('process');
  context.members.find(({ machine }) => machine === target)!.peerPort += 2;
  return () => context.start(target);
};

/** All nodes get SIGTERM at once, and a supervisor restarts each when it has exited. */
export const terminateAll: Fault = (context) => {
  for (const { machine } of currentMembers(context.members, context.image)) context.terminate(machine);
  return NOTHING_TO_UNDO;
};

/** Waits until the quorum leader appends a voter set, and then crashes the leader or the target. */
export const crashInVoterChange: Fault = (context, random, target) => {
  const { scheduler } = context;
  const end = scheduler.now + WATCH_MS;
  const crash = (victim: typeof target) => {
    victim.crash(random.pick(['process', 'power'] as const));
    context.observed('crash in a voter change');
    scheduler.after(random.skewed(100, 3000), scheduler.world, 'start', () => context.start(victim));
  };
  const look = () => {
    const leader = context.leader('quorum');
    if (leader !== undefined && context.nodeOn(leader)?.quorum.status().isVoterSetCommitted === false) {
      const victim = random.pick([leader, leader, target]);
      scheduler.after(random.skewed(...CRASH_DELAY_MS), scheduler.world, 'crash', () => crash(victim));
    } else if (scheduler.now < end) scheduler.after(SAMPLE_MS, scheduler.world, 'look for a voter change', look);
  };
  look();
  return NOTHING_TO_UNDO;
};
