interface Named {
  readonly name: string;
}

/** Keeps the `count` items with the lowest names, and never stores more than twice that many. */
export class FirstByName<Item extends Named> {
  readonly #count: number;
  #items: Item[] = [];
  /** At least `count` items have a name up to this one, so later names can be skipped. */
  #last: string | undefined;

  constructor(count: number) {
    this.#count = count;
  }

  wants({ name }: Named): boolean {
    return this.#last === undefined || name < this.#last;
  }

  add(item: Item): void {
    if (this.#items.push(item) < 2 * this.#count) return;
    this.#items = this.sorted();
    this.#last = this.#items.at(-1)!.name;
  }

  sorted(): Item[] {
    return this.#items.toSorted((one, other) => (one.name < other.name ? -1 : 1)).slice(0, this.#count);
  }
}
