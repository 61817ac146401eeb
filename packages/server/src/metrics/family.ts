import type { Labels } from '@moldau/core';

/** One line of a page. `suffix` follows the name of the family. */
export type Sample = readonly [value: number, labels?: Labels, suffix?: string];

/** The series of one name. */
export interface Family {
  readonly name: string;
  readonly type: 'counter' | 'gauge' | 'histogram';
  readonly help: string;
  /** Read once, in slices, while the page is written. */
  readonly samples: Iterable<Sample>;
}

export function gauge(name: string, help: string, samples: number | Iterable<Sample>): Family {
  return { name, type: 'gauge', help, samples: typeof samples === 'number' ? [[samples]] : samples };
}

export function counter(name: string, help: string, samples: number | Iterable<Sample>): Family {
  return { ...gauge(name, help, samples), type: 'counter' };
}

/** A sample for each thing that has one, made when it is written. */
export function* samplesOf<Thing>(
  things: Iterable<Thing>,
  sample: (thing: Thing) => Sample | undefined,
): Generator<Sample> {
  for (const thing of things) {
    const made = sample(thing);
    if (made !== undefined) yield made;
  }
}
