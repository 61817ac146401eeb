import type { BrokerRow, BrokerStats } from '@moldau/operations/shapes';
import { useMemo } from 'preact/hooks';
import { bytes, count, duration, rate, share } from '../../format.ts';
import { State } from '../../parts/state.tsx';
import type { Column } from '../../parts/table.tsx';
import { href } from '../../route.ts';
import type { RequestContext } from '../../use-asked.ts';
import { useLive } from '../../use-live.ts';

/** What the controller knows of a broker, and what the broker says of itself. */
export type Broker = BrokerRow & Partial<Omit<BrokerStats, 'id'>>;

type Known = number | null | undefined;

const NONE: readonly BrokerStats[] = [];

export function useBrokers(): { brokers: RequestContext<readonly Broker[]>; figures: readonly BrokerStats[] } {
  const listed = useLive('brokers');
  const figures = useLive('figures').value ?? NONE;
  const value = useMemo(
    () => listed.value?.map((row) => ({ ...row, ...figures.find(({ id }) => id === row.id) })),
    [listed.value, figures],
  );
  return { brokers: { ...listed, value }, figures };
}

export function BrokerState({ broker: { state, answers } }: { broker: Broker }) {
  if (answers === false) return <State is="bad">{state === 'active' ? 'silent' : 'gone'}</State>;
  if (state === 'active') return <State is="good">active</State>;
  return state === 'fenced' ? <State is="bad">fenced</State> : <State is="warn">leaving</State>;
}

export function diskUsed({ diskUsableBytes, diskTotalBytes }: Partial<BrokerStats>): number | null {
  return diskUsableBytes == null || !diskTotalBytes ? null : 1 - diskUsableBytes / diskTotalBytes;
}

/** Of those that are known; null if none is. */
export function sum(values: readonly Known[]): number | null {
  const known = values.filter((value) => value != null);
  return known.length === 0 ? null : known.reduce((total, value) => total + value);
}

export function greatest(values: readonly Known[]): number | null {
  const known = values.filter((value) => value != null);
  return known.length === 0 ? null : known.reduce((a, b) => Math.max(a, b));
}

function figure(
  name: string,
  of: (row: Broker) => Known,
  written: (value: Known) => string,
  title = '',
): Column<Broker> {
  return { name, cell: (row) => written(of(row)), sort: of, is: 'number', ...(title && { title }) };
}

export const brokerColumns = {
  id: { name: 'broker', cell: ({ id }) => <a href={href(['brokers', id])}>{id}</a>, sort: ({ id }) => id },
  state: { name: 'state', cell: (broker) => <BrokerState broker={broker} />, sort: ({ state }) => state },
  leaders: figure('leaders', (row) => row.leaders, count),
  replicas: figure('replicas', (row) => row.replicas, count),
  bytesIn: figure('in', (row) => row.bytesIn, rate),
  bytesOut: figure('out', (row) => row.bytesOut, rate),
  disk: figure('disk', diskUsed, share, 'How full its disk is'),
  cpu: figure('CPU', (row) => row.cpu, share, 'Of one core'),
  memory: figure('memory', (row) => row.memoryBytes, bytes),
  loop: figure('loop p99', (row) => row.loopDelayP99Ms, duration, 'How long work waits for its event loop'),
  flush: figure('flush p99', (row) => row.flushP99Ms, duration),
  uptime: figure('up', (row) => row.uptimeMs, duration),
} as const satisfies Record<string, Column<Broker>>;
