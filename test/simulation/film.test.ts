import { readRecording } from '@moldau/console';
import { expect, test } from 'vitest';
import { FilmRecorder } from '../../packages/simulator/src/film/film-recorder.ts';
import { runSeed } from '../../packages/simulator/src/run/run-seed.ts';

/** Far enough for some faults and what follows from them. */
const until = 25_000;

test('a seed goes the same way filmed as not, and its film has faults, decisions and logs that grow', async () => {
  const recorder = new FilmRecorder();
  const filmed = await runSeed(1, { until, onBegin: recorder.begin });
  expect(filmed.hash).toBe((await runSeed(1, { until })).hash);
  const film = recorder.film(filmed);
  expect(readRecording(JSON.stringify(film))).toEqual(film);
  const { frames, marks } = film.reels[0]!;
  expect(new Set(marks.map(({ source }) => source))).toEqual(new Set(['fault', 'decision', 'seen']));
  expect(marks.map(({ text }) => text)).toContainEqual(expect.stringMatching(/^node \d leads the quorum/));
  const replicas = film.reels.flatMap(({ frames }) => frames.at(-1)!.nodes.flatMap(({ replica }) => replica ?? []));
  expect(Math.max(...replicas.map(({ highWatermark }) => highWatermark))).toBeGreaterThan(0);
  expect(frames.length).toBeGreaterThan(frames.at(-1)!.time / 200);
}, 60_000);
