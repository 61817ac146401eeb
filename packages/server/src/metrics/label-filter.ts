import { NamePattern, PatternSyntaxError, type Yield } from '@moldau/core';
import { LABEL_LENGTH_MAX } from './exposition.ts';

/** Together with the maximum length of a label, this bounds the time to match one name. */
const STATES_MAX = 500;
/** A few milliseconds of work. */
const STEPS_PER_ITERATION = 20_000;

/** The pattern of `?topic=` or `?group=`, in RE2 syntax. As in kafka_exporter, it may match any part of a name. */
export class LabelFilter {
  readonly #pattern: NamePattern | undefined;

  /** Without a pattern every name matches. Throws a PatternSyntaxError for an invalid pattern. */
  constructor(source: string | null) {
    if (source === null || source === '') return;
    if (new NamePattern(source).size > STATES_MAX)
      throw new PatternSyntaxError('the pattern is too large for a metrics filter');
    this.#pattern = new NamePattern(`[\\s\\S]*(?:${source})[\\s\\S]*`);
  }

  async select<Item>(items: Iterable<Item>, nameOf: (item: Item) => string, pause: Yield): Promise<Item[]> {
    const pattern = this.#pattern;
    if (pattern === undefined) return [...items];
    const matching: Item[] = [];
    for (const item of [...items]) {
      if (pattern.matches(nameOf(item).slice(0, LABEL_LENGTH_MAX))) matching.push(item);
      if (pattern.steps < STEPS_PER_ITERATION) continue;
      pattern.steps = 0;
      await pause();
    }
    return matching;
  }
}
