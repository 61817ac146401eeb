import type { BrokerStats } from '@moldau/operations';
import type { ConsoleNode } from '../console-node.ts';
import { perNode } from '../per-node.ts';
import { CachedValue } from './cached-value.ts';
import { Rates } from './rates.ts';

/** Computes rates over at least 1.5 s where possible, because the counters are read only every one or two seconds. */
export const ratesOf = perNode((node: ConsoleNode) => new Rates(node.clock, 1500));

export const nodeStatsOf = perNode((node: ConsoleNode) => new CachedValue(node, 900, () => node.stats.nodes()));

export const groupStatsOf = perNode((node: ConsoleNode) => new CachedValue(node, 1900, () => node.stats.groups()));

/** Converts a stat to null if it is unknown, which nodes report as -1. */
export function known(stat: number | undefined, unit = 1): number | null {
  return stat === undefined || stat < 0 ? null : stat / unit;
}

export async function brokerStats(node: ConsoleNode): Promise<BrokerStats[]> {
  const all = await nodeStatsOf(node).get();
  const ids = [...node.image.brokers.keys()].sort((one, other) => one - other);
  return ids.map((id) => {
    const its = all.get(id);
    const rate = (counter: 'bytesIn' | 'bytesOut' | 'recordsIn' | 'cpuMs') =>
      its === undefined ? null : ratesOf(node).of(`${id} ${counter}`, { at: its.uptimeMs, value: its[counter] });
    return {
      id,
      answers: its !== undefined,
      version: its?.version ?? null,
      uptimeMs: known(its?.uptimeMs),
      bytesIn: rate('bytesIn'),
      bytesOut: rate('bytesOut'),
      recordsIn: rate('recordsIn'),
      diskTotalBytes: known(its?.diskTotalBytes),
      diskUsableBytes: known(its?.diskUsableBytes),
      cpu: known(rate('cpuMs') ?? undefined, 1000),
      memoryBytes: known(its?.memoryBytes),
      loopDelayP99Ms: known(its?.loopDelayP99Micros, 1000),
      flushP99Ms: known(its?.flushP99Micros, 1000),
      produceP99Ms: known(its?.produceP99Micros, 1000),
      connections: known(its?.connections),
    };
  });
}
