// Chooses the results that the manual and the README show. The other workloads and metrics repeat their message.
import { inOrder } from './results.ts';
import type { Row } from './row.ts';
import { FLUSHES } from './workload.ts';

const CPU = 'CPU per record';
const P99 = 'end-to-end p99';

/** The published metrics, by workload. */
export const PUBLISHED: Readonly<Record<string, readonly string[]>> = {
  'defaults-waiting': [CPU, 'throughput'],
  'defaults-partitions': [CPU, P99],
  'services-three-consumers': [CPU, 'throughput', `${CPU} at 70 %`, `${P99} at 70 %`, 'peak memory'],
  'services-groups': [CPU, P99],
  'services-transactions': [CPU, P99],
  'services-short-lived': [CPU],
  'catch-up': [CPU, 'consume', 'live p99'],
  compaction: [CPU, 'duration', 'live p99'],
  'services-tls': [CPU, 'throughput', `${P99} at 70 %`],
  'requests-small': ['All kinds, geometric mean'],
  'three-nodes': [CPU, P99],
  'failover-leader': ['longest gap'],
  startup: ['first acknowledgement', 'memory, shared pages once'],
};

/** Returns the published rows in run order. The page's introduction states that Moldau has its defaults and flushes. */
export function publishedRows(measured: readonly Row[]): Row[] {
  return inOrder(measured)
    .filter(({ id, metric }) => PUBLISHED[id]?.includes(metric))
    .map(withoutOtherCheckout)
    .map((row) => ({
      ...row,
      what: row.what.replace(/^Defaults, (.)/, (_, first: string) => first.toUpperCase()),
      notes: row.notes.filter((note) => note !== FLUSHES),
    }));
}

/** Removes the notes about a checkout that ran beside Kafka. No table of the page reads its results. */
export function withoutOtherCheckout(row: Row): Row {
  return { ...row, notes: row.notes.filter((note) => !/^\**Moldau in /.test(note)) };
}
