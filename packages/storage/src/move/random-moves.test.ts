import { scaled } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { DirectoryHistory } from '../testing/directory-history.ts';

const SEEDS = scaled(15, 150);
const RESTARTS = 6;

test('logs keep their flushed records through moves, failed directories and restarts', async () => {
  let [moves, offline] = [0, 0];
  // About half of the histories take a replica offline, so a short run may need further ones.
  for (let seed = 0; seed < SEEDS || (offline === 0 && seed < 2 * SEEDS + 20); seed++) {
    const history = new DirectoryHistory(seed, true);
    await history.run(RESTARTS).catch((cause) => {
      throw new Error(`the history with seed ${seed} failed`, { cause });
    });
    moves += history.seen.moves;
    offline += history.seen.offline;
  }
  expect(moves).toBeGreaterThan(SEEDS);
  expect(offline).toBeGreaterThan(0);
});
