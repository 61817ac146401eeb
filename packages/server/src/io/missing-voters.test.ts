import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defaultConfiguration, type Halt, type NodeId, silentLogger } from '@moldau/core';
import { WAIT } from '@moldau/test-kit';
import { expect, test, vi } from 'vitest';
import { LmdbStateStore } from './disk/state-store.ts';
import { Server } from './server.ts';

const ids = [1, 2, 3];

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  server.close();
  await once(server, 'close');
  return port;
}

const until = (condition: () => boolean) => vi.waitUntil(condition, WAIT);

test('voters remember what they had committed, and halt rather than follow a voter that continued alone (R10)', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-alone-'));
  const peers = await Promise.all(ids.map(freePort));
  const voters = ids.map((id) => `${id}@127.0.0.1:${peers[id - 1]}`);
  const halted: string[] = [];
  const start = (id: number, named = voters) => {
    const configuration = defaultConfiguration({
      'node.id': id,
      'log.dirs': [`${directory}/${id}`],
      'controller.quorum.voters': named,
      'operations.version.enable': false, // Only a static voter can be made to continue alone.
      listeners: ['PLAINTEXT://127.0.0.1:0'],
      'peer.listener': `127.0.0.1:${peers[id - 1]}`,
      'http.listener': '127.0.0.1:0',
    });
    return Server.start({ configuration, logger: silentLogger, halt: ((reason) => halted.push(reason)) as Halt });
  };
  /** Starts the node as an older version would have allowed, in an epoch that the others have not reached. */
  const persuade = async (id: number, voters: number[], epoch: number) => {
    const state = await LmdbStateStore.open(`${directory}/${id}`);
    const identity = { ...(state.get('node/identity') as object), voters };
    const vote = { epoch, votedFor: -1, leader: -1, hasCaughtUp: true };
    const rows = [['node/identity', identity] as const, ['quorum/vote', vote] as const];
    await new Promise((resolve) => state.write(rows, resolve));
    await state.close();
  };

  const nodes = await Promise.all(ids.map((id) => start(id)));
  await until(() => nodes.every(({ isReady }) => isReady));
  const { leader } = nodes[0]!.node.quorum.status();
  const [loner, other] = ids.filter((id) => id !== leader) as [number, number];
  await nodes[loner - 1]!.kill(); // so that the others have something to commit
  const others = nodes.filter((_, index) => index !== loner - 1);
  await until(() => others.every(({ node }) => node.loader.image.brokers.get(loner as NodeId)?.fenced === true));
  await Promise.all(others.map((node) => node.kill()));

  await persuade(loner, [loner], 10);
  const alone = await start(loner, []);
  await until(() => alone.isReady);
  await alone.stop();
  await persuade(loner, ids, 20);

  const again = await Promise.all([loner, other].map((id) => start(id)));
  await until(() => halted.length > 0);
  expect(halted[0]).toMatch(/^leader \d of epoch 2\d lacks committed metadata: its log continues at offset /);
  await Promise.all(again.map((node) => node.kill()));
  rmSync(directory, { recursive: true });
});
