import { listOf } from '@moldau/core';
import { CommandFailure } from '../command-failure.ts';

/** Parses the values of `--state`. It ignores letter case and separators, so `prepare-commit` is accepted. */
export function parseStates(lists: readonly string[], known: readonly string[]): string[] {
  const letters = (state: string) => state.replace(/\W|_/g, '').toLowerCase();
  const texts = lists.flatMap((list) => (listOf(list).length > 0 ? listOf(list) : list));
  return texts.map((text) => {
    const state = known.find((each) => letters(each) === letters(text));
    if (state === undefined) throw new CommandFailure('usage', `--state ${text}: expected one of ${known.join(', ')}`);
    return state;
  });
}
