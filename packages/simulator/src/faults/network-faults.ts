import type { Partition } from '@moldau/replication';
import type { SimulatedMachine } from '../machine/simulated-machine.ts';
import type { Fault, FaultContext } from './fault-context.ts';
import { watchFor } from './watch-for.ts';

type Direction = readonly [from: SimulatedMachine, to: SimulatedMachine];

function cut({ network }: FaultContext, directions: readonly Direction[]): (() => void) | undefined {
  if (directions.length === 0) return undefined;
  for (const [from, to] of directions) network.cut(from.name, to.name);
  return () => {
    for (const [from, to] of directions) network.link(from.name, to.name).heal();
  };
}

/** Returns both directions between each machine of one set and each machine of the other. */
const between = (some: readonly SimulatedMachine[], others: readonly SimulatedMachine[]): Direction[] =>
  some.flatMap((one) => others.flatMap((other): Direction[] => (one === other ? [] : [[one, other], [other, one]]))); // biome-ignore format: pairs

const others = (context: FaultContext, target: SimulatedMachine) => context.machines.filter((each) => each !== target);

/** Cuts the target off from all other nodes in both directions. */
export const isolation: Fault = (context, random, target) => {
  // A failing machine often has several problems. With a stalled disk it returns with writes still in progress.
  if (random.chance(0.3)) target.disk.hang(random.between(1000, 15_000));
  return cut(context, between([target], others(context, target)));
};

/**
 * Cuts the target off from the other nodes until they elect new leaders, while its clients still treat it as leader.
 */
export const peersLost: Fault = (context, _random, target) => {
  const { network } = context;
  if (target.incarnation === undefined) return undefined;
  for (const other of others(context, target)) network.breakConnections(target.name, other.name);
  const directions = between([target], others(context, target));
  const heal = cut(context, directions);
  const links = directions.map(([from, to]) => network.link(from.name, to.name));
  for (const link of links) link.staysCut = true;
  const isDeposed = ({ role, topicId, partition }: Partition) =>
    role.kind === 'leader' && role.leaderEpoch < (context.image.partition(topicId, partition)?.leaderEpoch ?? -1);
  const stopWatching = watchFor(context, 'stale leader', () =>
    [...(context.nodeOn(target)?.broker?.replicas.partitions() ?? [])].some(isDeposed),
  );
  return () => {
    stopWatching();
    for (const link of links) link.staysCut = false;
    heal?.();
  };
};

/** Cuts one direction between the target and some or all other nodes. */
export const oneWayCut: Fault = (context, random, target) => {
  const isInbound = random.chance(0.5);
  const some = random.shuffle(others(context, target)).slice(0, 1 + random.integer(context.machines.length - 1));
  return cut(
    context,
    some.map((other) => (isInbound ? [other, target] : [target, other])),
  );
};

/** Splits the other nodes into two groups that can reach the target but not each other. */
export const bridge: Fault = (context, random, target) => {
  const rest = random.shuffle(others(context, target));
  const half = rest.splice(0, Math.ceil(rest.length / 2));
  return cut(context, between(half, rest));
};

/** Arranges the nodes in a ring in which each reaches only its two neighbors. */
export const ring: Fault = (context, random) => {
  const circle = random.shuffle(context.machines);
  const isFar = (from: number, to: number) => ![0, 1, circle.length - 1].includes(Math.abs(from - to));
  return cut(
    context,
    circle.flatMap((one, from) => circle.filter((_, to) => isFar(from, to)).map((other): Direction => [one, other])),
  );
};

/** Cuts the brokers off from all controllers. */
export const controllersOutOfReach: Fault = (context) => cut(context, between(context.voters, context.others));

/** Cuts the controllers off from each other but not from the brokers, so no metadata can be committed. */
export const controllersApart: Fault = (context) =>
  context.others.length === 0 ? undefined : cut(context, between(context.voters, context.voters));

/** Cuts the brokers off from each other but not from the controllers, so no follower can fetch. */
export const brokersApart: Fault = (context) => cut(context, between(context.others, context.others));

export const reset: Fault = (context, _random, target) => {
  let broken = 0;
  for (const other of others(context, target)) broken += context.network.breakConnections(target.name, other.name);
  return broken === 0 ? undefined : () => {};
};

/** Requests reach the target but its responses are lost, so clients cannot know the outcome. */
export const lostResponses: Fault = (context, _random, target) => {
  const heal = cut(
    context,
    context.clients.map((client) => [target, client]),
  );
  return () => {
    for (const client of context.clients) context.network.breakConnections(target.name, client.name);
    heal?.();
  };
};

/** Delays all traffic between the target and the other nodes by up to a second. */
export const slowLinks: Fault = (context, random, target) => {
  const links = others(context, target).flatMap((other) => [
    context.network.link(target.name, other.name),
    context.network.link(other.name, target.name),
  ]);
  const slow = random.between(20, 1000);
  const ends = links.map((link) => link.slowDown([slow / 10, slow]));
  return () => {
    for (const end of ends) end();
  };
};

/**
 * Slows the target's links. When the fault ends, the process crashes and restarts at once with fast links, so its last
 * messages can arrive after the first ones of the new process.
 */
export const crashBehindSlowLinks: Fault = (context, random, target) => {
  if (target.incarnation === undefined) return undefined;
  const restore = slowLinks(context, random, target);
  return () => {
    restore?.();
    target.crash('process');
    context.start(target);
  };
};
