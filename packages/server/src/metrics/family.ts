import type { Labels } from '@moldau/core';
import type { MetricName } from './table/metric-table.ts';

/** One line of a metrics page. `suffix` is appended to the name of the family, such as `_sum`. */
export type Sample = readonly [value: number, labels?: Labels, suffix?: string];

/** The series of one metric name. Its type and help text are in the metric table. */
export interface Family {
  readonly name: string;
  /** Iterated once, while the page is written. */
  readonly samples: Iterable<Sample>;
}

export function family(name: MetricName, samples: number | Iterable<Sample>): Family {
  return { name, samples: typeof samples === 'number' ? [[samples]] : samples };
}

/** Maps items to samples lazily, and skips those for which `sample` returns undefined. */
export function* samplesOf<Item>(items: Iterable<Item>, sample: (item: Item) => Sample | undefined): Generator<Sample> {
  for (const item of items) {
    const mapped = sample(item);
    if (mapped !== undefined) yield mapped;
  }
}
