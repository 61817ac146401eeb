import { setImmediate as settled } from 'node:timers/promises';
import { messages } from '@moldau/rpc';
import { SeededRandom } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { QuorumRecovery } from './quorum-recovery.ts';
import { RecoveryFailure } from './recovery-failure.ts';
import type { RecoveryPeers, Survivor } from './recovery-peers.ts';
import { NO_PROGRESS, takeStep } from './recovery-steps.ts';

const FIRST_HISTORY = 'found-AAAAAAAAAAAAAAAA';
const ALL = [1, 2, 3, 4, 5, 6].map((id) => ({ id, directoryId: `disk-${id}`, address: `at-${id}` }));

/** Five voters and the broker 6. The nodes follow the real steps; only their disks and their restarts are modeled. */
class Survivors {
  readonly nodes = new Map<string, Survivor>();
  /** Each call waits for this, so that a test decides the order of calls. */
  turn: () => Promise<void> = async () => {};
  readonly #random = new SeededRandom(1);

  /** `ends` has the log end of each survivor. */
  constructor(ends: Record<number, number> = { 1: 10, 2: 12, 6: 11 }) {
    for (const [id, endOffset] of Object.entries(ends)) {
      const position = { voteEpoch: 3, lastEpoch: 2, endOffset, committedOffset: 0, epochs: [{ epoch: 2, endOffset }] };
      const { address, directoryId } = ALL[Number(id) - 1]!;
      const known = { voters: ALL.slice(0, 5), knownNodes: ALL, supportsOperations: true, peerAddress: address };
      const identity = { nodeId: Number(id), directoryId, clusterId: 'cluster', quorumId: FIRST_HISTORY };
      const fields = messages.peer.Survivor.create({ ...known, ...identity });
      this.nodes.set(address, { ...fields, address, position, progress: NO_PROGRESS });
    }
  }

  change(id: number, change: Partial<Survivor>): void {
    this.nodes.set(`at-${id}`, { ...this.nodes.get(`at-${id}`)!, ...change });
  }

  /** `steps` limits the steps that the operator sends before its process dies. */
  operator(lost = [3, 4, 5], steps = Number.POSITIVE_INFINITY): QuorumRecovery {
    let left = steps;
    const peers: RecoveryPeers = {
      inspect: (address) => this.turn().then(() => this.nodes.get(address) ?? 'silent'),
      preview: async () => [],
      decommissioned: async () => [6],
      advance: async (address, step) => {
        if (left-- <= 0) throw new RecoveryFailure('the operator is gone');
        await this.turn();
        const node = this.nodes.get(address);
        if (node === undefined) return undefined;
        const progress = takeStep(node.progress, step, node.hasLiveLeader);
        if (typeof progress === 'string') return { rejection: progress, isBusy: false };
        const quorumId = progress.decided?.attempt?.quorumId ?? FIRST_HISTORY;
        const leads = progress.decided?.chosen === node.nodeId && progress.frozen === undefined;
        const role = {
          isStopped: progress.frozen !== undefined,
          hasLiveLeader: leads,
          appliedRecovery: leads ? quorumId : '',
        };
        this.change(node.nodeId, { progress, quorumId, ...role });
        return { rejection: '', isBusy: false };
      },
      retry: (attempt) => attempt(),
    };
    return new QuorumRecovery({ addresses: ['at-1'], lost, peers, random: this.#random });
  }

  /** One word for each node. */
  get states(): string[] {
    return Array.from(this.nodes.values(), ({ progress: { frozen, decided } }) =>
      frozen ? 'frozen' : decided ? `with ${decided.chosen}` : 'running',
    );
  }
}

test('a preview changes nothing, and the recovery moves every survivor to the best log in a higher epoch', async () => {
  const survivors = new Survivors();
  expect(await survivors.operator().preview()).toMatchObject({
    chosen: 2,
    survivors: [1, 2, 6],
    decommissioned: [6],
    quorumId: null,
  });
  expect(survivors.states).toEqual(['running', 'running', 'running']);
  expect((await survivors.operator().execute()).quorumId).toMatch(/^recov-/);
  expect(survivors.states).toEqual(['with 2', 'with 2', 'with 2']);
  expect(survivors.nodes.get('at-6')!.progress.decided!.epoch).toBe(4);
});

test('the logs are compared after the freeze, not before', async () => {
  const survivors = new Survivors();
  survivors.turn = async () => {
    const { position } = survivors.nodes.get('at-6')!;
    if (survivors.states[0] === 'frozen') survivors.change(6, { position: { ...position, endOffset: 20 } });
  };
  expect((await survivors.operator().execute()).chosen).toBe(6);
});

test.each<[string, (survivors: Survivors) => unknown, number[], string]>([
  [
    'a node has a leader',
    (all) => all.change(6, { hasLiveLeader: true }),
    [3, 4, 5],
    'has a leader, according to node 6',
  ],
  ['a node is not accounted for', () => {}, [3, 4], 'from node 5; start every node'],
  ['an unknown id is named', () => {}, [3, 4, 5, 9], '--lost names node 9, but the cluster has only'],
  ['a lost node responds', () => {}, [2, 3, 4, 5], 'node 2, which responds and has data'],
  [
    'a node has another history',
    (all) => all.change(2, { quorumId: 'found-B' }),
    [3, 4, 5],
    'belongs to another history',
  ],
  [
    'a node lacks the switch',
    (all) => all.change(2, { supportsOperations: false }),
    [3, 4, 5],
    'restart node 2 with operations.version.enable=true',
  ],
  ['the first node is down', (all) => all.nodes.delete('at-1'), [3, 4, 5], 'no node with data responds at at-1'],
])('nothing changes if %s', async (_, prepare, lost, reason) => {
  const survivors = new Survivors();
  prepare(survivors);
  const failure = { message: expect.stringContaining(reason), hasChanged: false };
  await expect(survivors.operator(lost).execute()).rejects.toMatchObject(failure);
  expect(new Set(survivors.states)).toEqual(new Set(['running']));
});

test('a majority of the voters is no case for a recovery, unless one of them has another directory', async () => {
  const survivors = new Survivors({ 1: 10, 2: 12, 3: 9, 6: 11 });
  await expect(survivors.operator([4, 5]).execute()).rejects.toThrow(
    'a majority of its voters responds (nodes 1, 2, 3)',
  );
  survivors.change(3, { directoryId: 'restored' });
  expect((await survivors.operator([4, 5]).execute()).survivors).toEqual([1, 2, 3, 6]);
});

test.each([1, 2, 3, 4, 5])('the same command resumes after %i steps', async (steps) => {
  const survivors = new Survivors();
  await expect(survivors.operator([3, 4, 5], steps).execute()).rejects.toThrow('gone');
  const { quorumId } = survivors.nodes.get('at-1')!.progress.frozen ?? survivors.nodes.get('at-1')!;
  expect((await survivors.operator().execute()).quorumId).toBe(quorumId);
  expect(survivors.states).toEqual(['with 2', 'with 2', 'with 2']);
});

test('--cancel works before the commit point, and not after it', async () => {
  const survivors = new Survivors();
  await expect(survivors.operator().cancel()).rejects.toThrow('nothing to cancel');
  await survivors
    .operator([3, 4, 5], 3)
    .execute()
    .catch(() => {});
  expect(await survivors.operator([]).cancel()).toEqual([1, 2, 6]);
  expect(survivors.states).toEqual(['running', 'running', 'running']);
  await survivors
    .operator([3, 4, 5], 4)
    .execute()
    .catch(() => {});
  await expect(survivors.operator([]).cancel()).rejects.toThrow('has passed its commit point');
  expect(survivors.states).toEqual(['frozen', 'with 2', 'frozen']);
  await survivors.operator().execute();
  expect(survivors.states).toEqual(['with 2', 'with 2', 'with 2']);
});

test('a survivor that dies while frozen blocks the cancellation until it is named as lost', async () => {
  const survivors = new Survivors();
  await survivors
    .operator([3, 4, 5], 3)
    .execute()
    .catch(() => {});
  survivors.nodes.delete('at-2');
  await expect(survivors.operator([2, 3, 4, 5]).execute()).rejects.toThrow(
    'frozen by a recovery with other lost nodes',
  );
  await expect(survivors.operator([]).cancel()).rejects.toThrow('node 2, which may have passed the commit point');
  await survivors.operator([2]).cancel();
  expect((await survivors.operator([2, 3, 4, 5]).execute()).chosen).toBe(6);
});

test('operators that recover, cancel and die in any order never split the survivors', async () => {
  const ends = new Set<string>();
  for (let seed = 1; seed <= 600; seed++) {
    const random = new SeededRandom(seed);
    const below = (limit: number) => Math.floor(random.next() * limit);
    const survivors = new Survivors();
    const waiting: (() => void)[] = [];
    survivors.turn = () => new Promise((resolve) => waiting.push(resolve));
    const starts = new Map(
      (['execute', 'execute', 'cancel', 'cancel'] as const).map((call, i) => [i && below(50), call]),
    );
    for (let now = 0; now < 50 || waiting.length > 0; now++) {
      const call = starts.get(now);
      if (call)
        survivors
          .operator([3, 4, 5], below(12))
          [call]()
          .catch((error) => expect(error).toBeInstanceOf(RecoveryFailure));
      await settled();
      waiting.splice(below(waiting.length), 1)[0]?.();
      await settled();
      const { states } = survivors;
      const isSplit = states.includes('running') && states.some((state) => state.startsWith('with'));
      expect(isSplit, `seed ${seed}: ${states}`).toBe(false);
    }
    ends.add(String(survivors.states));
    survivors.turn = async () => {};
    await survivors
      .operator()
      .cancel()
      .catch(() => {});
    if (survivors.states.some((state) => state !== 'with 2')) await survivors.operator().execute();
    expect(new Set(Array.from(survivors.nodes.values(), ({ quorumId }) => quorumId)).size, `seed ${seed}`).toBe(1);
    expect(survivors.states, `seed ${seed}`).toEqual(['with 2', 'with 2', 'with 2']);
  }
  expect(ends.size).toBeGreaterThan(5);
});

test('a cancellation that overtakes the commit wins', async () => {
  const survivors = new Survivors();
  await survivors
    .operator([3, 4, 5], 3)
    .execute()
    .catch(() => {});
  const attempt = survivors.nodes.get('at-2')!.progress.frozen!;
  await survivors
    .operator([], 4)
    .cancel()
    .catch(() => {});
  expect(survivors.states).toEqual(['running', 'frozen', 'frozen']);
  const decision = { attempt, chosen: 2, chosenAddress: 'at-2', epoch: 4 };
  const commit = messages.peer.RecoveryStep.create({ action: 'decide', nodeId: 2, decision });
  expect(takeStep(survivors.nodes.get('at-2')!.progress, commit, false)).toContain('is canceling');
});
