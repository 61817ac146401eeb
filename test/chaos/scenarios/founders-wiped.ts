import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { AcceptanceLoad } from '../../kit/load/acceptance-load.ts';
import { until } from '../../kit/until.ts';
import type { ServerProcesses } from '../kit/server-processes.ts';
import type { Scenario } from '../scenario.ts';

const THREE = [1, 2, 3];
const SURVIVOR = 3;
/** A waiting node logs every 10 seconds. */
const REMINDERS = 3;

function settingsOf(servers: ServerProcesses, id: number, ...more: string[]): string[] {
  const voters = THREE.map((voter) => `${voter}@${servers.peer(voter)}`);
  return [`node.id=${id}`, `controller.quorum.voters=${voters}`, ...more];
}

/** Two of three nodes lose their disks and start before the survivor. */
export const foundersWiped: Scenario = {
  name: 'founders-wiped',
  async run(context) {
    const servers = context.servers();
    const start = (id: number, ...more: string[]) => void servers.start(id, settingsOf(servers, id, ...more));
    for (const id of THREE) start(id);
    await servers.ready(...THREE);
    const first = await servers.client(...THREE);
    {
      await using load = await AcceptanceLoad.start(first, context.quick ? { storedBytes: 20e6 } : {});
      await load.finish();
    }
    await first.close({ timeoutMs: 0 });
    await servers.kill(...THREE);
    await servers.wipe(1, 2);

    for (const id of [1, 2]) start(id, 'controller.quorum.founding=all');
    const reminder = `no response from node ${SURVIVOR} at ${servers.peer(SURVIVOR)}`;
    for (const id of [1, 2]) {
      await until(
        `node ${id} has named the missing node for 30 s`,
        () => servers.logOf(id).split(reminder).length > REMINDERS,
      );
      assert(!(await servers.isReady(id)), `node ${id} is ready without the survivor`);
      assert.deepEqual(segments(servers.dir(id)), [], `node ${id} has created logs`);
    }

    context.log('with controller.quorum.founding=all, nothing was founded');
    await servers.kill(1, 2);
    for (const id of [1, 2]) start(id);
    await servers.ready(1, 2);
    assert.match(servers.logOf(1), /founding a new cluster without a response from node 3/);
    const second = await servers.client(1, 2);
    await second.admin.createTopic({ name: 'second', partitions: 1, replicationFactor: 2 });
    context.log('a majority has founded a second cluster');
    const before = segments(servers.dir(SURVIVOR));
    start(SURVIVOR);
    await until('the survivor is rejected', () => /another history/.test(servers.logOf(SURVIVOR)));
    const { code, output } = await servers.command(1, ['doctor', '--bootstrap', servers.clientAddress(1)]);
    assert.equal(code, 1, output);
    assert.equal(new Set(output.match(/found-[\w-]{16}/g)).size, 2, `doctor does not name both histories: ${output}`);
    assert(!(await servers.isReady(SURVIVOR)), 'the survivor is ready');
    await second.producer().send({ topic: 'second', value: 'the new cluster is not disturbed' });
    await servers.kill(SURVIVOR);
    const bytes = checkKept(servers.dir(SURVIVOR), before);
    return `nothing was founded for 30 s; after a majority founded, the survivor kept ${bytes} bytes, and doctor named both histories`;
  },
};

/** A static voter moves, and the other voters keep its former address. */
export const voterAddressStale: Scenario = {
  name: 'voter-address-stale',
  async run(context) {
    const servers = context.servers();
    const isStatic = 'operations.version.enable=false';
    for (const id of THREE) void servers.start(id, settingsOf(servers, id, isStatic));
    await servers.ready(...THREE);
    const { clusterId } = await (await servers.client(1)).admin.metadata({ topics: [] });
    await servers.wipe(3);
    const voters = `controller.quorum.voters=1@${servers.peer(1)},2@${servers.peer(2)},3@${servers.peer(4)}`;
    void servers.start(4, ['node.id=3', voters, `cluster.id=${clusterId}`, isStatic]);
    await servers.ready(4);
    const { code, output } = await servers.command(1, ['doctor', '--bootstrap', servers.clientAddress(1)]);
    assert.equal(code, 1, output);
    assert(output.includes(servers.peer(3)), `doctor does not name the stale address: ${output}`);
    return 'doctor named the stale address';
  },
};

interface Segment {
  readonly name: string;
  readonly bytes: number;
  readonly digest: string;
}

function segments(directory: string): Segment[] {
  return globSync('*/*.log', { cwd: directory }).map((name) => {
    const contents = withoutPadding(readFileSync(join(directory, name)));
    return { name, bytes: contents.length, digest: hash('sha256', contents) };
  });
}

/** A segment may end in preallocated zeros, which a start removes. */
function withoutPadding(contents: Buffer): Buffer {
  return contents.subarray(0, contents.findLastIndex((byte) => byte !== 0) + 1);
}

/** Throws unless the directory has exactly these segments, and returns their size. */
function checkKept(directory: string, before: readonly Segment[]): number {
  const byName = (all: readonly Segment[]) => new Map(all.map((segment) => [segment.name, segment]));
  assert.deepEqual(byName(segments(directory)), byName(before));
  return before.reduce((sum, { bytes }) => sum + bytes, 0);
}
