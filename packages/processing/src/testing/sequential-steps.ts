// What each step must do, as plain functions over the complete input of one task. They know nothing of watermarks, rounds,
// queues or stores.
import { maxOf, minOf } from '@moldau/core';

/** The ids of the input records that a value comes from, or numbers that are computed from them. */
export type Ids = number[];

export interface Row {
  readonly key: string;
  readonly ids: Ids;
  readonly time: number;
  readonly streamTime: number;
  readonly sortTime: number;
  /** Decides between equal sort times: the rank of its source or of its timer's step, and its rank in that source. */
  readonly tie: readonly [number, number];
}

export const union = (a: Ids, b: Ids): Ids => [...a, ...b].sort((x, y) => x - y);
/** Its result depends on the order of the values. */
export const mix = (state: number, ids: Ids): number => ids.reduce((sum, id) => (sum * 31 + id + 1) % 1_000_003, state);

/** Merges two sequences. On a full tie the first one wins. */
export function merged(one: readonly Row[], other: readonly Row[]): Row[] {
  return [...one, ...other].sort((a, b) => a.sortTime - b.sortTime || a.tie[0] - b.tie[0] || a.tie[1] - b.tie[1]);
}

/** A step with timers. `delayMs` is how far the earlier steps hold its time back. */
export class Timed {
  readonly output: Row[] = [];
  late = 0;
  readonly #timers = new Map<string, { readonly at: number; readonly fire: (place: Place) => void }>();
  readonly #delayMs: number;
  readonly #rank: number;

  constructor(delayMs: number, rank: number) {
    this.#delayMs = delayMs;
    this.#rank = rank;
  }

  run(rows: readonly Row[], handle: (row: Row, reached: number) => void): this {
    for (const row of rows) {
      const reached = Math.floor(row.sortTime) - this.#delayMs;
      this.#fireUpTo(reached);
      handle(row, reached);
    }
    this.#fireUpTo(Number.POSITIVE_INFINITY);
    return this;
  }

  set(name: string, at: number, fire: (place: Place) => void): void {
    this.#timers.set(name, { at, fire });
  }

  cancel(name: string): void {
    this.#timers.delete(name);
  }

  /** Fires one timer for as long as it is due, in the place of a record. */
  fireOne(name: string, time: number, place: Place): void {
    for (let timer = this.#timers.get(name); timer !== undefined && timer.at <= time; timer = this.#timers.get(name)) {
      this.#timers.delete(name);
      timer.fire(place);
    }
  }

  emit({ sortTime, tie }: Place, key: string, ids: Ids, time: number, streamTime: number = time): void {
    this.output.push({ key, ids, time, streamTime, sortTime, tie });
  }

  #fireUpTo(time: number): void {
    for (;;) {
      const [first] = [...this.#timers]
        .filter(([, { at }]) => at <= time)
        .sort(([a, one], [b, other]) => one.at - other.at || (a < b ? -1 : 1));
      if (first === undefined) return;
      this.#timers.delete(first[0]);
      first[1].fire({ sortTime: first[1].at + this.#delayMs - 0.5, tie: [this.#rank, this.output.length] });
    }
  }
}

type Place = Pick<Row, 'sortTime' | 'tie'>;

export function aggregate(rows: readonly Row[]): Row[] {
  const states = new Map<string, number>();
  return rows.map((row) => ({
    ...row,
    ids: [states.set(row.key, mix(states.get(row.key) ?? 0, row.ids)).get(row.key)!],
  }));
}

export function distinct(rows: readonly Row[], forMs: number): Row[] {
  const until = new Map<string, number>();
  return rows.filter(
    ({ key, streamTime }) => streamTime >= (until.get(key) ?? 0) && until.set(key, streamTime + forMs),
  );
}

/** A row without ids is a tombstone. */
export function joinTable(rows: readonly Row[], table: readonly Row[], isLeft: boolean): Row[] {
  const current = new Map<string, Ids>();
  const unapplied = new Set(table);
  const apply = (row: Row) => unapplied.delete(row) && current.set(row.key, row.ids);
  return rows.flatMap((event) => {
    // A record also sees delayed rows, up to the first later one of each key.
    const blocked = new Set<string>();
    for (const row of unapplied)
      if (row.streamTime <= event.sortTime) apply(row);
      else if (row.time > event.sortTime || blocked.has(row.key)) blocked.add(row.key);
      else apply(row);
    const found = current.get(event.key) ?? [];
    return isLeft || found.length > 0 ? { ...event, ids: [mix(0, [...event.ids, ...found])] } : [];
  });
}

/** The handlers of `process`. Some records set a timer, and some timers repeat once. */
export const handlers = {
  handle(ids: Ids, { state = 0, time }: { state: number | undefined; time: number }) {
    const next = mix(state, ids);
    return { state: next, timerAt: time + 1 + (next % 15), output: next % 3 === 0 ? [] : [[next]] };
  },
  onTimer({ state, time }: { state: number; time: number }) {
    return state % 2 === 0
      ? { state: state + 1, timerAt: time + 7, output: [[state]] }
      : { state: null, output: [[state]] };
  },
};

export function process(rows: readonly Row[], step: Timed): Timed {
  const states = new Map<string, number>();
  const keep = (key: string, { state, timerAt: at }: { state: number | null; timerAt?: number }) => {
    if (state === null) return void states.delete(key);
    states.set(key, state);
    step.set(key, at!, (place) => {
      const result = handlers.onTimer({ state, time: at! });
      keep(key, result);
      step.emit(place, key, result.output[0]!, at!);
    });
  };
  return step.run(rows, (row, reached) => {
    step.fireOne(row.key, row.streamTime, row);
    const result = handlers.handle(row.ids, { state: states.get(row.key), time: row.time });
    keep(row.key, result);
    for (const ids of result.output) step.output.push({ ...row, ids });
    step.fireOne(row.key, reached, row);
  });
}

export interface WindowShape {
  readonly graceMs: number;
  readonly emit: 'final' | 'updates';
}

export function fixedWindows(
  rows: readonly Row[],
  step: Timed,
  { sizeMs, advanceMs, graceMs, emit }: WindowShape & { sizeMs: number; advanceMs: number },
): Timed {
  const windows = new Map<string, Ids>();
  return step.run(rows, (row) => {
    const starts = Array.from({ length: sizeMs }, (_, index) => row.time - sizeMs + 1 + index).filter(
      (at) => at % advanceMs === 0,
    );
    const open = starts.filter((start) => row.streamTime < start + sizeMs + graceMs);
    if (open.length < starts.length) step.late++;
    for (const start of open) {
      const name = `${row.key}@${start}`;
      const ids = union(windows.get(name) ?? [], row.ids);
      windows.set(name, ids);
      if (emit === 'updates') step.emit(row, row.key, ids, row.time);
      else step.set(name, start + sizeMs + graceMs, (place) => step.emit(place, row.key, ids, start + sizeMs - 1));
    }
  });
}

export function sessions(
  rows: readonly Row[],
  step: Timed,
  { gapMs, graceMs, emit }: WindowShape & { gapMs: number },
): Timed {
  let all: { key: string; start: number; end: number; ids: Ids }[] = [];
  return step.run(rows, (row, reached) => {
    const { key, time, streamTime } = row;
    if (streamTime > time + gapMs + graceMs) return void step.late++;
    const met = all.filter(
      (each) =>
        each.key === key &&
        reached <= each.end + gapMs + graceMs &&
        Math.max(each.start - time, time - each.end) <= gapMs,
    );
    const [start, end] = [
      minOf(
        met.map((each) => each.start),
        time,
      ),
      maxOf(
        met.map((each) => each.end),
        time,
      ),
    ];
    const ids = met.reduce((sum, each) => union(sum, each.ids), row.ids);
    all = [...all.filter((each) => !met.includes(each)), { key, start, end, ids }];
    for (const each of met) step.cancel(`${key}@${each.end}`);
    if (emit === 'updates') step.emit(row, key, ids, time);
    else step.set(`${key}@${end}`, end + gapMs + graceMs + 1, (place) => step.emit(place, key, ids, end));
  });
}

export function join(
  sides: readonly (readonly Row[])[],
  step: Timed,
  { withinMs, graceMs, left }: { withinMs: number; graceMs: number; left: boolean },
): Timed {
  const rightRows = new Set(sides[1]!.map((row) => ({ ...row })));
  const stored: Row[] = [];
  const names = new Map<Row, string>();
  const bucketOf = ({ time }: Row) => Math.floor(time / (withinMs + 1));
  return step.run(merged(sides[0]!, [...rightRows]), (row) => {
    const { key, time, streamTime } = row;
    const isKept = (each: Row) => streamTime <= each.time + withinMs + graceMs;
    if (!isKept(row)) return void step.late++;
    const { own = [], other = [] } = Object.groupBy(
      stored.filter((each) => each.key === key),
      (each) => (rightRows.has(each) === rightRows.has(row) ? 'own' : 'other'),
    );
    const partners = other.filter((each) => isKept(each) && Math.abs(each.time - time) <= withinMs);
    for (const partner of partners.sort((a, b) => bucketOf(a) - bucketOf(b))) {
      const [pairTime, ids] = [
        Math.max(time, partner.time),
        rightRows.has(row) ? [...partner.ids, ...row.ids] : [...row.ids, ...partner.ids],
      ];
      step.emit(row, key, [mix(0, ids)], pairTime, Math.max(pairTime, streamTime - graceMs - (left ? withinMs : 0)));
      step.cancel(names.get(partner) ?? '');
    }
    stored.push(row);
    if (!left || rightRows.has(row) || partners.length > 0) return;
    names.set(row, `${key}@${bucketOf(row)}.${own.filter((each) => bucketOf(each) === bucketOf(row)).length}`);
    step.set(names.get(row)!, time + withinMs + graceMs + 1, (place) => step.emit(place, key, [mix(0, row.ids)], time));
  });
}
