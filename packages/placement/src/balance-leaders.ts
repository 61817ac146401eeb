import type { PlacedPartition } from './replica-placement.ts';

/**
 * Reorders replicas until preferred leaders are spread as evenly as the assignments allow. It changes as few partitions
 * as possible, and only those that pass `mayChange`. No data is copied.
 */
export function balanceLeaders(
  partitions: Iterable<PlacedPartition>,
  mayChange: (partition: PlacedPartition) => boolean,
): void {
  const led = new Map<number, Set<PlacedPartition>>();
  const load = new Map<number, number>();
  for (const partition of partitions) {
    for (const id of partition.replicas) load.set(id, load.get(id) ?? 0);
    const leader = partition.replicas[0]!;
    load.set(leader, load.get(leader)! + 1);
    if (mayChange(partition)) led.set(leader, (led.get(leader) ?? new Set()).add(partition));
  }
  for (let chain = relievingChain(led, load); chain !== undefined; chain = relievingChain(led, load))
    for (const { partition, to } of chain) {
      const from = partition.replicas[0]!;
      partition.replicas = [to, ...partition.replicas.filter((id) => id !== to)];
      led.get(from)!.delete(partition);
      led.set(to, (led.get(to) ?? new Set()).add(partition));
      load.set(from, load.get(from)! - 1);
      load.set(to, load.get(to)! + 1);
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
function relievingChain(
  led: ReadonlyMap<number, ReadonlySet<PlacedPartition>>,
  load: ReadonlyMap<number, number>,
): Handover[] | undefined {
  const fullestFirst = [...load.keys()].sort((one, other) => load.get(other)! - load.get(one)!);
  for (const start of fullestFirst) {
    const reached = new Map<number, Handover[]>([[start, []]]);
    for (const [id, chain] of reached) {
      if (load.get(start)! - load.get(id)! >= 2) return chain;
      for (const partition of led.get(id) ?? [])
        for (const to of partition.replicas) if (!reached.has(to)) reached.set(to, [...chain, { partition, to }]);
    }
  }
  return undefined;
}
