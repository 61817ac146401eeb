import type { Partition } from '@moldau/replication';
import type { SimulatedMachine } from '../machine/simulated-machine.ts';
import type { Fault, Victims } from './victims.ts';
import { watchFor } from './watch-for.ts';

type Way = readonly [from: SimulatedMachine, to: SimulatedMachine];

function cut({ network }: Victims, ways: readonly Way[]): (() => void) | undefined {
  if (ways.length === 0) return undefined;
  for (const [from, to] of ways) network.cut(from.name, to.name);
  return () => {
    for (const [from, to] of ways) network.link(from.name, to.name).heal();
  };
}

/** Both ways between each of some machines and each of others. */
const between = (some: readonly SimulatedMachine[], others: readonly SimulatedMachine[]): Way[] =>
  some.flatMap((one) => others.flatMap((other): Way[] => (one === other ? [] : [[one, other], [other, one]]))); // biome-ignore format: pairs

const others = (victims: Victims, target: SimulatedMachine) => victims.machines.filter((each) => each !== target);

/** Nobody hears the target and it hears nobody. */
export const isolation: Fault = (victims, random, target) => {
  // A machine in trouble is often so in more than one way; then it comes back with its writes still under way.
  if (random.chance(0.3)) target.disk.hang(random.between(1000, 15_000));
  return cut(victims, between([target], others(victims, target)));
};

/** The target loses its peers for so long that they replace it, while its clients still reach it and take it for the leader. */
export const peersLost: Fault = (victims, _random, target) => {
  const { network } = victims;
  if (target.life === undefined) return undefined;
  for (const other of others(victims, target)) network.breakConnections(target.name, other.name);
  const ways = between([target], others(victims, target));
  const heal = cut(victims, ways);
  const links = ways.map(([from, to]) => network.link(from.name, to.name));
  for (const link of links) link.staysCut = true;
  const isDeposed = ({ role, topicId, partition }: Partition) =>
    role.kind === 'leader' && role.leaderEpoch < (victims.image.partition(topicId, partition)?.leaderEpoch ?? -1);
  const stopWatching = watchFor(victims, 'stale leader', () =>
    [...(victims.nodeOn(target)?.broker?.replicas.partitions() ?? [])].some(isDeposed),
  );
  return () => {
    stopWatching();
    for (const link of links) link.staysCut = false;
    heal?.();
  };
};

/** The target is heard and hears nothing, or the other way round, with some or all of the others. */
export const oneWayCut: Fault = (victims, random, target) => {
  const deaf = random.chance(0.5);
  const some = random.shuffle(others(victims, target)).slice(0, 1 + random.integer(victims.machines.length - 1));
  return cut(
    victims,
    some.map((other) => (deaf ? [other, target] : [target, other])),
  );
};

/** The others fall into two parts that see only the target. */
export const bridge: Fault = (victims, random, target) => {
  const rest = random.shuffle(others(victims, target));
  const half = rest.splice(0, Math.ceil(rest.length / 2));
  return cut(victims, between(half, rest));
};

/** Everybody sees two neighbours: each part that can act overlaps with another one. */
export const ring: Fault = (victims, random) => {
  const circle = random.shuffle(victims.machines);
  const isFar = (from: number, to: number) => ![0, 1, circle.length - 1].includes(Math.abs(from - to));
  return cut(
    victims,
    circle.flatMap((one, from) => circle.filter((_, to) => isFar(from, to)).map((other): Way => [one, other])),
  );
};

/** Brokers hear no controller, and go on as well as they can. */
export const controllersOutOfReach: Fault = (victims) => cut(victims, between(victims.voters, victims.others));

/** Controllers hear every broker, and not each other: nothing can be decided. */
export const controllersApart: Fault = (victims) =>
  victims.others.length === 0 ? undefined : cut(victims, between(victims.voters, victims.voters));

/** Brokers hear the controllers, and not each other: nobody can follow. */
export const brokersApart: Fault = (victims) => cut(victims, between(victims.others, victims.others));

export const reset: Fault = (victims, _random, target) => {
  let broken = 0;
  for (const other of others(victims, target)) broken += victims.network.breakConnections(target.name, other.name);
  return broken === 0 ? undefined : () => {};
};

/** Clients are heard, and their answers are lost: they cannot know what became of what they asked for. */
export const lostAnswers: Fault = (victims, _random, target) => {
  const heal = cut(
    victims,
    victims.clients.map((client) => [target, client]),
  );
  return () => {
    for (const client of victims.clients) victims.network.breakConnections(target.name, client.name);
    heal?.();
  };
};

/** Everything to and from the target takes up to a second. */
export const slowLinks: Fault = (victims, random, target) => {
  const links = others(victims, target).flatMap((other) => [
    victims.network.link(target.name, other.name),
    victims.network.link(other.name, target.name),
  ]);
  const slow = random.between(20, 1000);
  const ends = links.map((link) => link.slowDown([slow / 10, slow]));
  return () => {
    for (const end of ends) end();
  };
};

/** A process dies behind slow links and is back at once: what it said last arrives after the first words of the next. */
export const lastWords: Fault = (victims, random, target) => {
  if (target.life === undefined) return undefined;
  const restore = slowLinks(victims, random, target);
  return () => {
    restore?.();
    target.crash('process');
    victims.start(target);
  };
};
