import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defaultConfiguration, silentLogger } from '@moldau/core';
import { WAIT } from '@moldau/test-kit';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { LmdbStateStore } from './disk/state-store.ts';
import { Server } from './server.ts';

const three = ['1@127.0.0.1:1', '2@127.0.0.1:2', '3@127.0.0.1:3'];
const rejection = (ours: string, theirs: string) =>
  `belongs to a metadata quorum of the voters ${ours}, not of ${theirs}; `;

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'moldau-voters-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

function start(voters: string[]): Promise<Server> {
  const listeners = { listeners: ['PLAINTEXT://127.0.0.1:0'], 'http.listener': '127.0.0.1:0' };
  const configuration = defaultConfiguration({
    ...listeners,
    'log.dirs': [directory],
    'controller.quorum.voters': voters,
    'operations.version.enable': false, // These rules are those of static voters.
  });
  return Server.start({ configuration, logger: silentLogger });
}

/** Leaves the directory as a version that stored no voters would have. */
async function forgetVoters(): Promise<unknown> {
  const state = await LmdbStateStore.open(directory);
  const { voters, ...identity } = state.get('node/identity') as { voters?: unknown };
  await new Promise((resolve) => state.write([['node/identity', identity]], resolve));
  await state.close();
  return voters;
}

test('a node that started without configured voters cannot add any', async () => {
  const first = await start([]);
  await vi.waitUntil(() => first.isReady, WAIT);
  await first.stop();
  await expect(start(three)).rejects.toThrow(rejection('1', '1, 2, 3'));
  await (await start([])).stop();
  expect(await forgetVoters()).toEqual([1]);
});

test('a directory without voters gets those of its metadata', async () => {
  const first = await start([]);
  await vi.waitUntil(() => first.isReady, WAIT);
  await first.stop();
  await forgetVoters();
  await expect(start(three)).rejects.toThrow(rejection('1', '1, 2, 3'));
  expect(await forgetVoters()).toBeUndefined();
  const again = await start([]);
  expect(again.node.logs.cleanShutdownEpoch).toBeGreaterThan(0); // a failed start is not an unclean shutdown
  await again.stop();
  expect(await forgetVoters()).toEqual([1]);
});

test('if the metadata names no voters, the stored vote does', async () => {
  await (await start(three)).stop(); // the others never come
  await forgetVoters();
  const state = await LmdbStateStore.open(directory);
  await new Promise((resolve) => state.write([['quorum/vote', { epoch: 7, votedFor: 3, leader: -1 }]], resolve));
  await state.close();
  await expect(start([])).rejects.toThrow(rejection('1, 3', '1'));
  await (await start(three)).stop();
  expect(await forgetVoters()).toEqual([1, 2, 3]);
});
