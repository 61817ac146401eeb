import type { BrokerStats } from '@moldau/operations';
import type { ConsoleNode } from '../console-node.ts';
import { perNode } from '../per-node.ts';
import { Rates } from './rates.ts';
import { Recent } from './recent.ts';

/** Readings come once a second or two, and not on time. */
export const ratesOf = perNode((node: ConsoleNode) => new Rates(node.clock, 1500));

export const nodeFiguresOf = perNode((node: ConsoleNode) => new Recent(node, 900, () => node.figures.nodes()));

export const groupFiguresOf = perNode((node: ConsoleNode) => new Recent(node, 1900, () => node.figures.groups()));

/** Nodes say -1 for what they do not know. */
export function known(figure: number | undefined, unit = 1): number | null {
  return figure === undefined || figure < 0 ? null : figure / unit;
}

export async function brokerFigures(node: ConsoleNode): Promise<BrokerStats[]> {
  const all = await nodeFiguresOf(node).get();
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
