import { INT32_MAX } from '../command.ts';
import { CommandFailure } from '../command-failure.ts';

const RANGE_MAX = 10_000;

/** Parses words such as `4`, `4,5` and `0-2` into distinct node ids. Throws a CommandFailure. */
export function parseNodeIds(words: readonly (string | number)[]): number[] {
  const parts = words.flatMap((word) => String(word).split(','));
  const ids = parts.flatMap((part) => {
    const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(part.trim()) ?? [];
    const length = Number(last) - Number(first) + 1;
    if (!(length >= 1 && length <= RANGE_MAX && Number(last) <= INT32_MAX))
      throw new CommandFailure('usage', `'${part}' is not a node id; write ids such as 4, 4,5 or 0-2`);
    return Array.from({ length }, (_, index) => Number(first) + index);
  });
  return [...new Set(ids)];
}
