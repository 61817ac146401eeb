import { entityText, type Quota } from '@moldau/security';
import { formatByteSize } from '../terminal/byte-size.ts';
import { printJson, printTable } from '../terminal/print.ts';

/** Prints JSON, or a table with a row for each limit. An empty table is omitted. */
export function printQuotas(quotas: readonly Quota[], { json }: { readonly json: boolean }): void {
  if (json) return printJson({ quotas });
  const rows = quotas.flatMap(({ entity, limits }) =>
    Object.entries(limits).map(([key, limit]) => [entityText(entity), key, formatRate(key, limit)]),
  );
  if (rows.length > 0) printTable([['for', 'quota', 'limit'], ...rows]);
}

export function countsBytes(key: string): boolean {
  return key.endsWith('_byte_rate');
}

export function formatRate(key: string, rate: number): string {
  if (countsBytes(key)) return `${formatByteSize(Math.round(rate))}/s`;
  return `${Number(rate.toPrecision(6))}${key === 'request_percentage' ? ' %' : '/s'}`;
}
