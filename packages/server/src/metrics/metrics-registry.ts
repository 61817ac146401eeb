import type { Labels, Metrics } from '@moldau/core';
import { type Family, type Sample, samplesOf } from './family.ts';

const BUCKETS_MS = [0.25, 0.5, 1, 2.5, 5, 10, 25, 50, 100, 250, 500, 1000, 2500, 10_000];
/** How many durations of one series are kept for quantiles. */
const RECENT_MAX = 1024;
/** The limit on series of one metric. Further ones are counted together, with the value `other` for each label. */
const SERIES_MAX = 2000;

const NO_LABELS: Labels = {};

class Count {
  value = 0;
}

class Durations {
  /** Not cumulative: each bucket counts the durations above the previous bound. The last has no upper bound. */
  readonly buckets = new Array<number>(BUCKETS_MS.length + 1).fill(0);
  readonly recent: number[] = [];
  count = 0;
  sum = 0;

  add(ms: number): void {
    let bucket = 0;
    while (bucket < BUCKETS_MS.length && ms > BUCKETS_MS[bucket]!) bucket++;
    this.buckets[bucket]!++;
    this.recent[this.count++ % RECENT_MAX] = ms;
    this.sum += ms;
  }
}

/** A node of a trie with one level for each label. The leaves hold the series. */
interface Branch<Value> {
  readonly branches: Map<string | number | undefined, Branch<Value>>;
  value: Value | undefined;
}

/** The series of one metric. A lookup allocates no string and no object. */
class Series<Value> {
  readonly all: (readonly [labels: Labels, value: Value])[] = [];
  readonly #names: readonly string[];
  readonly #make: () => Value;
  readonly #root: Branch<Value> = { branches: new Map(), value: undefined };

  constructor(first: Labels, make: () => Value) {
    this.#names = Object.keys(first);
    this.#make = make;
  }

  of(labels: Labels): Value {
    let branch: Branch<Value> | undefined = this.#root;
    for (const name of this.#names) branch = branch?.branches.get(labels[name]);
    return branch?.value ?? this.#add(this.all.length < SERIES_MAX ? labels : undefined);
  }

  #add(labels: Labels | undefined): Value {
    const own: Record<string, string | number> = {};
    let branch = this.#root;
    for (const name of this.#names) {
      const value = labels === undefined ? 'other' : labels[name];
      const next = branch.branches.get(value) ?? { branches: new Map(), value: undefined };
      branch.branches.set(value, next);
      branch = next;
      if (value !== undefined) own[name] = value;
    }
    if (branch.value === undefined) {
      branch.value = this.#make();
      this.all.push([own, branch.value]);
    }
    return branch.value;
  }
}

interface Reading {
  readonly labels: Labels;
  readonly read: () => number;
}

/** Holds the `moldau_` metrics. A metric exists from its first use, which also fixes its label names. */
export class MetricsRegistry implements Metrics {
  readonly #counters = new Map<string, Series<Count>>();
  readonly #durations = new Map<string, Series<Durations>>();
  readonly #gauges = new Map<string, Set<Reading>>();

  count(name: string, by: number, labels = NO_LABELS): void {
    (this.#counters.get(name) ?? declare(this.#counters, name, labels, Count)).of(labels).value += by;
  }

  /** A scrape in progress continues with the former series. */
  removeSeries(name: string, isGone: (labels: Labels) => boolean): void {
    const all = this.#counters.get(name)?.all ?? [];
    const kept = all.filter(([labels]) => !isGone(labels));
    if (kept.length === all.length) return;
    const series = declare(this.#counters, name, all[0]![0], Count);
    for (const [labels, { value }] of kept) series.of(labels).value += value;
  }

  duration(name: string, ms: number, labels = NO_LABELS): void {
    (this.#durations.get(name) ?? declare(this.#durations, name, labels, Durations)).of(labels).add(ms);
  }

  gauge(name: string, read: () => number, labels = NO_LABELS): () => void {
    const reading = { labels, read };
    const readings = this.#gauges.get(name) ?? new Set();
    this.#gauges.set(name, readings.add(reading));
    return () => readings.delete(reading);
  }

  /** Returns the current samples of a gauge. */
  read(name: string): Sample[] {
    return Array.from(this.#gauges.get(name) ?? [], ({ labels, read }) => [read(), labels]);
  }

  /** Returns the values that a label of a histogram has had. */
  labelValues(name: string, label: string): Set<string | number | undefined> {
    return new Set(this.#durations.get(name)?.all.map(([labels]) => labels[label]));
  }

  /** Returns the recent durations of the series with these labels, in ascending order. */
  recent(name: string, wanted = NO_LABELS): Float64Array {
    const fits = (labels: Labels) => Object.keys(wanted).every((label) => labels[label] === wanted[label]);
    const series = this.#durations.get(name)?.all.filter(([labels]) => fits(labels)) ?? [];
    return Float64Array.from(series.flatMap(([, { recent }]) => recent)).sort();
  }

  *families(): Generator<Family> {
    for (const [name, { all }] of this.#counters)
      yield prefixed(
        name,
        samplesOf(all, ([labels, { value }]) => [value, labels]),
      );
    for (const name of this.#gauges.keys()) yield prefixed(name, this.read(name));
    for (const [name, { all }] of this.#durations)
      yield prefixed(name, histogramSamples(all, name.endsWith('_seconds') ? 1000 : 1));
  }
}

/** Returns the nearest-rank quantile, or undefined for an empty array. */
export function quantileOf(sorted: Float64Array, share: number): number | undefined {
  return sorted[Math.ceil(share * sorted.length) - 1];
}

function declare<Value>(
  known: Map<string, Series<Value>>,
  name: string,
  labels: Labels,
  Kind: new () => Value,
): Series<Value> {
  const series = new Series(labels, () => new Kind());
  known.set(name, series);
  return series;
}

function prefixed(name: string, samples: Iterable<Sample>): Family {
  return { name: `moldau_${name}`, samples };
}

/** Each series is read at once, so that its lines are consistent even if a slice ends between them. */
function* histogramSamples(all: Series<Durations>['all'], msPerUnit: number): Generator<Sample> {
  for (const [labels, { buckets, sum, count }] of all) {
    let below = 0;
    yield* buckets.map((own, index): Sample => {
      below += own;
      return [below, { le: index < BUCKETS_MS.length ? BUCKETS_MS[index]! / msPerUnit : '+Inf', ...labels }, '_bucket'];
    });
    yield [sum / msPerUnit, labels, '_sum'];
    yield [count, labels, '_count'];
  }
}
