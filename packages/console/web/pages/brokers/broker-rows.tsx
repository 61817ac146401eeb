import type { BrokerRow, BrokerStats } from '@moldau/operations/shapes';
import { useMemo } from 'preact/hooks';
import { bytes, count, duration, rate, share } from '../../format.ts';
import { State } from '../../parts/state.tsx';
import { type Column, numberColumn } from '../../parts/table.tsx';
import { href } from '../../route.ts';
import { useLive } from '../../use-live.ts';
import type { QueryResult } from '../../use-query.ts';

/** A broker's registration, combined with the stats that it reports. */
export type Broker = BrokerRow & Partial<Omit<BrokerStats, 'id'>>;

type Known = number | null | undefined;

const NONE: readonly BrokerStats[] = [];

export function useBrokers(): { brokers: QueryResult<readonly Broker[]>; stats: readonly BrokerStats[] } {
  const listed = useLive('brokers');
  const stats = useLive('figures').value ?? NONE;
  const value = useMemo(
    () => listed.value?.map((row) => ({ ...row, ...stats.find(({ id }) => id === row.id) })),
    [listed.value, stats],
  );
  return { brokers: { ...listed, value }, stats };
}

export function BrokerState({ broker: { state, answers: responds } }: { broker: Broker }) {
  if (responds === false) return <State is="bad">{state === 'active' ? 'silent' : 'gone'}</State>;
  if (state === 'active') return <State is="good">active</State>;
  return state === 'fenced' ? <State is="bad">fenced</State> : <State is="warn">shutting down</State>;
}

export function diskUsed({ diskUsableBytes, diskTotalBytes }: Partial<BrokerStats>): number | null {
  return diskUsableBytes == null || !diskTotalBytes ? null : 1 - diskUsableBytes / diskTotalBytes;
}

/** Sums the known values. Returns null if none is known. */
export function sum(values: readonly Known[]): number | null {
  const known = values.filter((value) => value != null);
  return known.length === 0 ? null : known.reduce((total, value) => total + value);
}

export function greatest(values: readonly Known[]): number | null {
  const known = values.filter((value) => value != null);
  return known.length === 0 ? null : known.reduce((a, b) => Math.max(a, b));
}

const column = numberColumn<Partial<Broker>>;

export const brokerColumns = {
  id: { name: 'broker', cell: ({ id }) => <a href={href(['brokers', id])}>{id}</a>, sort: ({ id }) => id },
  state: { name: 'state', cell: (broker) => <BrokerState broker={broker} />, sort: ({ state }) => state },
  leaders: column('leaders', (row) => row.leaders, count),
  replicas: column('replicas', (row) => row.replicas, count),
  bytesIn: column('in', (row) => row.bytesIn, rate),
  bytesOut: column('out', (row) => row.bytesOut, rate),
  disk: column('disk', diskUsed, share, 'Disk usage'),
  cpu: column('CPU', (row) => row.cpu, share, 'In percent of one core'),
  memory: column('memory', (row) => row.memoryBytes, bytes),
  loop: column('loop p99', (row) => row.loopDelayP99Ms, duration, 'Event-loop delay, 99th percentile'),
  flush: column('flush p99', (row) => row.flushP99Ms, duration),
  uptime: column('up', (row) => row.uptimeMs, duration),
} as const satisfies Record<string, Column<Broker>>;
