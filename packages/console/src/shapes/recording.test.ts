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

test('a film is read as it was written', () => {
  expect(readRecording(text)).toEqual(recording);
});

test.each([
  ['', 'it is no JSON'],
  ['null', 'it is JSON of another kind'],
  [text.slice(0, 90), 'it ends too early or is damaged'],
  [text.replace('film-1', 'film-2'), 'another version of Moldau wrote it'],
  [JSON.stringify({ ...recording, reels: [] }), 'its reels is missing or wrong'],
  [text.replace('"id":1', '"id":1e99'), 'its reels[0].frames[0].nodes[0].id is missing or wrong'],
  [text.replace('"time":200', '"time":50'), 'its reels[0].frames[1].time is missing or wrong'],
])('a file that is no film is refused with its reason (%#)', (contents, why) => {
  expect(readRecording(contents)).toEqual({ why });
});
