import type { NodeId } from '@moldau/core';
import type { Voter } from '@moldau/raft';
import type { Interner } from '../interner.ts';
import { FairRun } from './fair-run.ts';
import type { RaftNodeState, RaftState } from './raft-state.ts';
import { isVoter, type RaftMessage, type RaftView } from './raft-view.ts';
import { isSameRecord, type RaftRecord, recordedVoters } from './tiny-raft-log.ts';

/** How often each node may time out before the quorum counts as stuck. */
const ROUNDS_MAX = 8;

/**
 * R18, R19: the nodes elect a leader that commits, as long as they include a majority of the committed voter set and of
 * every uncommitted set in their logs. Each state is tried with every choice of nodes that stay down.
 */
export class StuckQuorum {
  readonly #messages: Interner<RaftMessage>;
  readonly #restarted: (node: RaftNodeState) => RaftNodeState;
  /** The combinations of running nodes that are known to elect a leader. */
  readonly #electing = new Set<string>();
  readonly #tried = new Set<string>();

  constructor(messages: Interner<RaftMessage>, restarted: (node: RaftNodeState) => RaftNodeState) {
    this.#messages = messages;
    this.#restarted = restarted;
  }

  /** Tries every state from its disks, and a state at rest also as it is. */
  problem({ nodes, due, committed }: RaftState): string | undefined {
    const afterRestart = this.#stuck(nodes.map(this.#restarted), committed);
    if (afterRestart !== undefined) return `${afterRestart} and all others restart`;
    return due.length === 0 ? this.#stuck(nodes, committed) : undefined;
  }

  #stuck(nodes: readonly RaftNodeState[], committed: readonly RaftRecord[]): string | undefined {
    const key = `${nodes.map(({ id }) => id)};${committed.length}`;
    if (this.#tried.has(key)) return undefined;
    this.#tried.add(key);
    for (let mask = 0; mask < 2 ** nodes.length - 1; mask++) {
      const down = nodes.map(({ view }) => view.id).filter((id) => mask & (1 << id));
      const up = nodes.map(({ view }) => view).filter(({ id }) => !down.includes(id));
      if (!hasMajorities(up, committed)) continue;
      const fair = new FairRun(this.#messages, nodes, down);
      if (
        !this.#elects(
          fair,
          up.map(({ id }) => id),
        )
      )
        return `${fair.broken ?? 'R18 R19 no leader is elected'} if the nodes [${down}] stay down`;
    }
    return undefined;
  }

  #elects(fair: FairRun, up: readonly NodeId[]): boolean {
    const epoch = Math.max(...up.map((id) => fair.nodes[id]!.view.epoch)); // bounded: one for each node
    const path: string[] = [];
    for (let turn = 0; turn < ROUNDS_MAX * up.length && fair.broken === undefined; turn++) {
      const id = up[turn % up.length]!;
      const key = `${id};${up.map((one) => fair.nodes[one]!.id)}`;
      if (this.#electing.has(key) || up.some((one) => leadsAfter(fair.nodes[one]!.view, epoch))) {
        for (const passed of path) this.#electing.add(passed);
        return true;
      }
      path.push(key);
      fair.timeOut(id, Math.floor(turn / up.length));
    }
    return false;
  }
}

/** Whether the node has committed its log in a later epoch. The only voter need not prove that it has a majority. */
function leadsAfter({ leads, canExpire, highWatermark, records }: RaftView, epoch: number): boolean {
  return leads !== undefined && (leads > epoch || !canExpire) && highWatermark === records.length;
}

function hasMajorities(up: readonly RaftView[], committed: readonly RaftRecord[]): boolean {
  const hasMajority = (voters: readonly Voter[]) =>
    voters.filter((voter) => up.some(({ identity }) => isVoter(identity, voter))).length * 2 > voters.length;
  const staticVoters = up.find(({ identity }) => identity.staticVoters.length > 0)?.identity.staticVoters ?? [];
  if (!hasMajority(recordedVoters(committed) ?? staticVoters.map((id) => ({ id })))) return false;
  return up.every(({ records }) =>
    records.every(
      (record, at) => record.voters === undefined || isSameRecord(record, committed[at]) || hasMajority(record.voters),
    ),
  );
}
