import { expect, test } from 'vitest';
import { RECORDING_FORMAT, type Recording, readRecording } from './recording.ts';

const node = { id: 1, state: 'gone', votes: true, replica: null, member: null } as const;
const frames = [100, 200].map((time) => ({ time, agreed: null, nodes: [node] }));
const recording: Recording = {
  format: RECORDING_FORMAT,
  title: 'seed 7',
  reels: [{ topic: 'web', partition: 0, frames, marks: [] }],
};
const text = JSON.stringify(recording);

test('reads a recording back unchanged', () => {
  expect(readRecording(text)).toEqual(recording);
});

test.each([
  ['', 'it is not JSON'],
  ['null', 'it is a different kind of JSON file'],
  [text.slice(0, 90), 'it is truncated or corrupt'],
  [text.replace('film-1', 'film-2'), 'another version of Moldau wrote it'],
  [JSON.stringify({ ...recording, reels: [] }), 'its reels is missing or wrong'],
  [text.replace('"id":1', '"id":1e99'), 'its reels[0].frames[0].nodes[0].id is missing or wrong'],
  [text.replace('"time":200', '"time":50'), 'its reels[0].frames[1].time is missing or wrong'],
])('rejects a file that is not a recording, with the reason (%#)', (contents, why) => {
  expect(readRecording(contents)).toEqual({ why });
});
