import type { PlacedPartition } from './replica-placement.ts';
import type { Steps } from './steps.ts';

/**
 * Reorders replicas until preferred leaders are spread as evenly as the assignments allow. It changes as few partitions
 * as possible, and only those that pass `mayChange`. No data is copied. It stops after `chainsMax` improvements.
 */
export function* balanceLeaders<Partition extends PlacedPartition>(
  partitions: Iterable<Partition>,
  mayChange: (partition: Partition) => boolean,
  chainsMax = Number.POSITIVE_INFINITY,
): Steps {
  const led = new Map<number, Set<PlacedPartition>>();
  const load = new Map<number, number>();
  for (const partition of partitions) {
    yield 1;
    for (const id of partition.replicas) load.set(id, load.get(id) ?? 0);
    const leader = partition.replicas[0]!;
    load.set(leader, load.get(leader)! + 1);
    if (mayChange(partition)) led.set(leader, (led.get(leader) ?? new Set()).add(partition));
  }
  for (let chains = 0; chains < chainsMax; chains++) {
    const chain = yield* relievingChain(led, load);
    if (chain === undefined) return;
    for (const { partition, to } of chain) {
      const from = partition.replicas[0]!;
      partition.replicas = [to, ...partition.replicas.filter((id) => id !== to)];
      led.get(from)!.delete(partition);
      led.set(to, (led.get(to) ?? new Set()).add(partition));
      load.set(from, load.get(from)! - 1);
      load.set(to, load.get(to)! + 1);
    }
  }
}

interface Handover {
  readonly partition: PlacedPartition;
  readonly to: number;
}

/**
 * Finds a chain of handovers that shifts one leadership from a broker to another that leads at least two fewer
 * partitions.
 */
function* relievingChain(
  led: ReadonlyMap<number, ReadonlySet<PlacedPartition>>,
  load: ReadonlyMap<number, number>,
): Steps<Handover[] | undefined> {
  const fullestFirst = [...load.keys()].sort((one, other) => load.get(other)! - load.get(one)!);
  const least = load.get(fullestFirst.at(-1)!)!;
  yield fullestFirst.length;
  for (const start of fullestFirst) {
    if (load.get(start)! - least < 2) break;
    const reached = new Map<number, Handover[]>([[start, []]]);
    for (const [id, chain] of reached)
      for (const partition of led.get(id) ?? []) {
        yield 1;
        for (const to of partition.replicas) {
          if (reached.has(to)) continue;
          reached.set(to, [...chain, { partition, to }]);
          if (load.get(start)! - load.get(to)! >= 2) return reached.get(to);
        }
      }
  }
  return undefined;
}
