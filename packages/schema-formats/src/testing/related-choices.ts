import { getOrCreate } from '@moldau/core';
import { SeededRandom } from '@moldau/test-kit';

/** Random choices by name. A generator that runs again after a few of them are forgotten makes a similar schema. */
export class RelatedChoices {
  readonly #random: SeededRandom;
  readonly #made = new Map<string, number>();

  constructor(seed: number) {
    this.#random = new SeededRandom(seed);
  }

  /** Returns two different results of the generator. */
  static pair(seed: number, generate: (choices: RelatedChoices) => string): [string, string] {
    const choices = new RelatedChoices(seed);
    const older = generate(choices);
    const names = [...choices.#made.keys()];
    for (;;) {
      for (let count = 0; count <= seed % 4; count++)
        choices.#made.delete(names[choices.#random.integer(names.length)]!);
      const newer = generate(choices);
      if (newer !== older) return [older, newer];
    }
  }

  pick<Option>(name: string, options: readonly Option[]): Option {
    return options[Math.floor(this.#fraction(name) * options.length)]!;
  }

  oneIn(name: string, count: number): boolean {
    return this.#fraction(name) * count < 1;
  }

  #fraction(name: string): number {
    return getOrCreate(this.#made, name, () => this.#random.next());
  }
}
