import type { LiveEvent, Views } from '@moldau/operations/shapes';
import { type Signal, signal } from '@preact/signals';
import { useLayoutEffect } from 'preact/hooks';
import { HttpError } from './api.ts';
import { partitionName } from './format.ts';
import { listen, paused } from './live.ts';
import type { QueryResult } from './use-query.ts';

const keys: { readonly [View in keyof Views]: (row: Views[View]) => string } = {
  cluster: () => 'cluster',
  brokers: ({ id }) => String(id),
  figures: ({ id }) => String(id),
  topics: ({ name }) => name,
  groups: ({ group }) => group,
  reassignments: partitionName,
};

interface LiveResult<Row> extends QueryResult<readonly Row[]> {
  /** The nodes whose rows are missing. */
  readonly silent?: readonly number[] | undefined;
}

/** The rows of one view. They outlive the page that showed them, so that old rows are shown until new ones arrive. */
class LiveRows<Row> {
  readonly shown: Signal<LiveResult<Row>> = signal({ value: undefined, error: undefined });
  readonly #rows = new Map<string, Row>();
  readonly #view: string;
  readonly #keyOf: (row: Row) => string;
  #error: HttpError | undefined;
  #silent: readonly number[] | undefined;
  #hasRows = false;
  #isDue = false;
  #subscribers = 0;
  #ends: (() => void)[] = [];

  constructor(view: string, keyOf: (row: Row) => string) {
    this.#view = view;
    this.#keyOf = keyOf;
  }

  /** Returns a function that unsubscribes. */
  subscribe(): () => void {
    if (this.#subscribers++ === 0)
      this.#ends = [
        listen(this.#view, (event) => this.#take(event as LiveEvent<Row>)),
        paused.subscribe(() => this.#showSoon()),
      ];
    return () => {
      if (--this.#subscribers === 0) for (const end of this.#ends) end();
    };
  }

  #take({ first, set, gone, silent, error }: LiveEvent<Row>): void {
    if (first) this.#rows.clear();
    for (const row of set) this.#rows.set(this.#keyOf(row), row);
    for (const key of gone) this.#rows.delete(key);
    this.#error = error && new HttpError(503, error);
    this.#silent = silent;
    this.#hasRows ||= error === undefined;
    this.#showSoon();
  }

  #showSoon(): void {
    if (this.#isDue) return;
    this.#isDue = true;
    setTimeout(() => {
      this.#isDue = false;
      if (paused.peek() && this.shown.peek().value !== undefined) return;
      const value = this.#hasRows ? [...this.#rows.values()] : undefined;
      this.shown.value = { value, silent: this.#silent, error: this.#error };
    });
  }
}

const views = new Map<string, unknown>();

/** Subscribes to the rows of a view while `isWanted`. */
export function useLive<View extends keyof Views>(view: View, isWanted = true): LiveResult<Views[View]> {
  const rows = rowsOf(view);
  useLayoutEffect(() => (isWanted ? rows.subscribe() : undefined), [view, isWanted]);
  return isWanted ? rows.shown.value : { value: undefined, error: undefined };
}

function rowsOf<View extends keyof Views>(view: View): LiveRows<Views[View]> {
  if (!views.has(view)) views.set(view, new LiveRows(view, keys[view]));
  return views.get(view) as LiveRows<Views[View]>;
}
