import { readRecording } from '@moldau/console';
import { expect, test } from 'vitest';
import { RunRecorder } from '../../../packages/simulator/src/recording/run-recorder.ts';
import { runSeed } from '../../../packages/simulator/src/run/run-seed.ts';

/** Enough events for some faults and their consequences. */
const until = 25_000;
const profile = 'static';

test('recording does not change a run, and captures its faults, metadata changes and growing logs', async () => {
  const recorder = new RunRecorder();
  const recorded = await runSeed(1, { profile, until, onBegin: recorder.begin });
  expect(recorded.hash).toBe((await runSeed(1, { profile, until })).hash);
  const recording = recorder.finish(recorded);
  expect(readRecording(JSON.stringify(recording))).toEqual(recording);
  const { frames, marks } = recording.reels[0]!;
  expect(new Set(marks.map(({ source }) => source))).toEqual(new Set(['fault', 'decision', 'seen']));
  expect(marks.map(({ text }) => text)).toContainEqual(expect.stringMatching(/^node \d leads the quorum/));
  const replicas = recording.reels.flatMap(({ frames }) =>
    frames.at(-1)!.nodes.flatMap(({ replica }) => replica ?? []),
  );
  expect(Math.max(...replicas.map(({ highWatermark }) => highWatermark))).toBeGreaterThan(0);
  expect(frames.length).toBeGreaterThan(frames.at(-1)!.time / 200);
});
