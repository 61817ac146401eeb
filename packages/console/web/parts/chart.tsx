import { clock, count } from '../format.ts';
import { Table } from './table.tsx';

export type Point = readonly [time: number, value: number];

/** A decorative trend line for a number that is shown beside it. */
export function Sparkline({ points }: { points: readonly Point[] }) {
  return (
    <svg class="sparkline" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
      <polyline points={line(points)} />
    </svg>
  );
}

/** A time series from 0 to its maximum, with the same data as a table below it. */
export function Chart({ name, points }: { name: string; points: readonly Point[] }) {
  const [first, last] = [points[0]!, points.at(-1)!];
  const words = `${name}: ${count(first[1])} at ${clock(first[0])}, ${count(last[1])} at ${clock(last[0])}`;
  const step = Math.ceil(points.length / 12);
  return (
    <figure class="chart">
      <figcaption>
        {name}, at most {count(greatest(points))}
      </figcaption>
      <svg viewBox="0 0 100 100" preserveAspectRatio="none" role="img" aria-label={words}>
        <polygon points={`0,100 ${line(points)} 100,100`} />
        <polyline points={line(points)} />
      </svg>
      <div class="axis">
        <span>{clock(first[0])}</span>
        <span>{clock(last[0])}</span>
      </div>
      <details>
        <summary>As a table</summary>
        <Table
          label={name}
          rows={points.toReversed().filter((_, index) => index % step === 0)}
          keyOf={([time]) => time}
          columns={[
            { name: 'time', cell: ([time]) => clock(time) },
            { name, cell: ([, value]) => count(value), is: 'number' },
          ]}
        />
      </details>
    </figure>
  );
}

function line(points: readonly Point[]): string {
  if (points.length < 2) return '';
  const [from, to] = [points[0]![0], points.at(-1)![0]];
  const top = greatest(points) || 1;
  return points
    .map(([time, value]) => `${(100 * (time - from)) / (to - from || 1)},${98 - (96 * value) / top}`)
    .join(' ');
}

function greatest(points: readonly Point[]): number {
  return points.reduce((max, [, value]) => Math.max(max, value), Number.NEGATIVE_INFINITY);
}
