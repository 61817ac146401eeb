const HIDDEN = '(hidden)';

/** A password, key or token. It prints as `(hidden)` in texts, JSON and dumps (W14). */
export class Secret {
  readonly #text: string;

  /** @internal */
  constructor(text: string) {
    this.#text = text;
  }

  /** Returns the hidden text. */
  reveal(): string {
    return this.#text;
  }

  /** @internal */
  toString(): string {
    return HIDDEN;
  }

  /** @internal */
  toJSON(): string {
    return HIDDEN;
  }

  /** @internal */
  [Symbol.for('nodejs.util.inspect.custom')](): string {
    return HIDDEN;
  }
}
