import { expect, test } from 'vitest';
import { DirectoryHistory } from '../testing/directory-history.ts';

const SEEDS_PER_TEST = 10;
const RESTARTS = 6;

test.each([0, 10, 20, 30])(
  'logs that share a journal keep their flushed records through faults and restarts (seeds from %i)',
  async (first) => {
    let [replays, records] = [0, 0];
    for (let seed = first; seed < first + SEEDS_PER_TEST; seed++) {
      const history = new DirectoryHistory(seed);
      await history.run(RESTARTS).catch((cause) => {
        throw new Error(`the history with seed ${seed} failed`, { cause });
      });
      replays += history.seen.replays;
      records += history.seen.records;
    }
    expect(replays).toBeGreaterThan(0);
    expect(records).toBeGreaterThan(0);
  },
);

test('a truncation that a kill has interrupted survives a later power failure', () =>
  new DirectoryHistory(715).run(RESTARTS));
