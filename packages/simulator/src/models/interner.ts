/** Maps equal plain data to one object, so that it can be compared by identity and keyed by a number. */
export class Interner<Value extends object> {
  readonly #known = new Map<string, Value>();
  readonly #numbers = new Map<Value, number>();

  one(value: Value): Value {
    if (this.#numbers.has(value)) return value;
    const key = JSON.stringify(value);
    const known = this.#known.get(key);
    if (known !== undefined) return known;
    this.#known.set(key, value);
    this.#numbers.set(value, this.#numbers.size);
    return value;
  }

  /** Returns the unique number of a value that `one` has returned. */
  numberOf(value: Value): number {
    return this.#numbers.get(value)!;
  }
}
