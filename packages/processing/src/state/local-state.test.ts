import { expect, test, vi } from 'vitest';
import { toBinary } from './binary.ts';
import { type Changelog, LocalState } from './local-state.ts';
import { MemoryStateDirectory } from './memory-state-directory.ts';
import type { StateFile } from './state-file.ts';

const LOG: Changelog = { topic: 'changelog', partition: 0, topicId: 'first', deleteRetentionMs: 1000, end: 5 };
const [KEY, ENTRY] = [toBinary('key'), { value: toBinary('value'), timerAt: undefined }];
const COMPLETE_AT = 10_000;

async function follow(file: StateFile, log: Changelog, ageMs: number): Promise<LocalState> {
  const state = new LocalState(file);
  await state.follow([log], COMPLETE_AT + ageMs);
  return state;
}

async function checkpointedFile(): Promise<StateFile> {
  const state = await follow(await new MemoryStateDirectory().open('0'), LOG, 0);
  state.store(LOG.topic).restore(KEY, ENTRY);
  state.advance(LOG, LOG.end);
  await state.checkpoint();
  return state.file;
}

const contentsOf = (state: LocalState) => [state.position(LOG), state.store(LOG.topic).get(KEY)];

test('a restore continues from a recent checkpoint', async () => {
  expect(contentsOf(await follow(await checkpointedFile(), LOG, 500))).toEqual([LOG.end, ENTRY]);
});

test.each([
  { is: 'older than half of delete.retention.ms', log: LOG, ageMs: 501 },
  { is: 'far ahead of the clock', log: LOG, ageMs: -501 },
  { is: 'beyond the end of the changelog', log: { ...LOG, end: 4 }, ageMs: 0 },
  { is: 'of another topic id', log: { ...LOG, topicId: 'second' }, ageMs: 0 },
])('a restore discards a checkpoint that is $is', async ({ log, ageMs }) => {
  expect(contentsOf(await follow(await checkpointedFile(), log, ageMs))).toEqual([0, undefined]);
});

test('an unfinished restore does not make its checkpoint younger', async () => {
  const [file, longer] = [await checkpointedFile(), { ...LOG, end: 9 }];
  const unfinished = await follow(file, longer, 400);
  unfinished.advance(longer, 7);
  await unfinished.checkpoint();
  expect(contentsOf(await follow(file, longer, 501))).toEqual([0, undefined]);
});

test('after a failed checkpoint the changes stay readable, and no later checkpoint skips them', async () => {
  const state = await follow(await new MemoryStateDirectory().open('0'), LOG, 0);
  state.store(LOG.topic).restore(KEY, ENTRY);
  state.advance(LOG, LOG.end);
  vi.spyOn(state.file, 'write').mockRejectedValueOnce(new Error('the disk is full'));
  await state.beginCheckpoint();
  await expect(state.beginCheckpoint()).rejects.toThrow('the disk is full');
  await expect(state.checkpoint()).rejects.toThrow('the disk is full');
  expect(contentsOf(state)).toEqual([LOG.end, ENTRY]);
  expect(state.file.checkpoint).toBeUndefined();
});
