interface Named {
  readonly name: string;
}

/** Keeps the first `count` by name of what it is given, and never holds more than twice as many. */
export class FirstByName<Item extends Named> {
  readonly #count: number;
  #items: Item[] = [];
  /** `count` items stand before all that is behind it. */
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
