import { idsOf } from '@moldau/core';
import { CommandFailure } from '../command-failure.ts';

/** Parses words such as `4`, `4,5` and `0-2` into distinct node ids. Throws a CommandFailure. */
export function parseNodeIds(words: readonly (string | number)[]): number[] {
  const ids = words.flatMap((word) => {
    const its = idsOf(String(word));
    if (its === undefined)
      throw new CommandFailure('usage', `'${word}' is not a node id; write ids such as 4, 4,5 or 0-2`);
    return its;
  });
  return [...new Set(ids)];
}
