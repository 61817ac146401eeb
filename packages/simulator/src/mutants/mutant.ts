import type { ModelName } from '../models/models.ts';

/** One place in the source, and what stands there in the mutant. `from` occurs once in the file. */
export interface Edit {
  /** Path below `packages/`. */
  readonly file: string;
  readonly from: string;
  readonly to: string;
}

/** A planted bug: what the tests must find to be trusted. */
export interface Mutant {
  /** Its number in docs/development/mutants.md. Variants of one bug share it. */
  readonly id: number;
  readonly name: string;
  readonly edits: readonly Edit[];
  /** The model that finds it, where it takes a rare order of events; undefined: seeds do. */
  readonly model?: ModelName;
  /** Path below `packages/` of the test that finds it, where it takes what hardly a seed brings. */
  readonly test?: string;
}

/** The source with the bug in it. Throws where the product has moved on, for then the mutant must too. */
export function mutate(source: string, { file, from, to }: Edit): string {
  const pieces = source.split(from);
  if (pieces.length !== 2) throw new Error(`${file} has ${pieces.length - 1} times '${from}': adapt the mutant`);
  return pieces.join(to);
}
