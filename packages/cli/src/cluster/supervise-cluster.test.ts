import { mkdirSync, mkdtempSync, rmdirSync, rmSync, utimesSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { WAIT } from '@moldau/test-kit';
import { expect, test, vi } from 'vitest';
import { changeCluster, readCluster } from './cluster-file.ts';
import { becomeSupervisor, superviseCluster } from './supervise-cluster.ts';

test("a node's exit is reported once, and stored as soon as the file is writable", async () => {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-attend-'));
  const said = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const node = { id: 1, pid: 2 ** 30, roles: [], client: 'h:1', peer: 'h:2', http: 'h:3', dir: directory };
  changeCluster(directory, () => ({ clusterId: 'x', nodes: [node] }));
  becomeSupervisor(directory);
  const obstacle = join(directory, 'cluster.json.next'); // simulates a full disk
  mkdirSync(join(`${obstacle}.${process.pid}`, 'in-the-way'), { recursive: true });
  mkdirSync(obstacle);
  utimesSync(obstacle, 0, 0);

  const stop = new AbortController();
  const attended = superviseCluster(directory, new Map(), stop.signal);
  await setTimeout(300);
  rmdirSync(obstacle);
  await vi.waitFor(() => expect(readCluster(directory).nodes[0]!.pid).toBeNull(), WAIT);
  stop.abort();
  expect(await attended).toBe('stop');
  expect(said).toHaveBeenCalledOnce();
  rmSync(directory, { recursive: true });
});
