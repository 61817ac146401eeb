import { type Ports, runAfter, StartRefused, type Timer } from '@moldau/core';
import { isSameHistory, type QuorumReplica } from '@moldau/raft';
import type { Established } from './establish-identity.ts';
import { founderList } from './founder-list.ts';
import { nameSeeds, type RespondingSeed, responding, type Seed } from './founding-view.ts';
import { type CallPorts, discover } from './seed-poller.ts';

const EMPTY_CHECK_MS = 5000;

type WatchPorts = CallPorts & Pick<Ports, 'logger'>;

/** Queries the seeds of a node that has an identity, once each. */
async function querySeeds(node: Established, ports: CallPorts, hasNews = false): Promise<RespondingSeed[]> {
  const query = (seed: Omit<Seed, 'state'>) =>
    new Promise<Seed>((resolve) => discover(ports, seed.address, hasNews, (state) => resolve({ ...seed, state })));
  const seeds = responding(await Promise.all(founderList(node).seeds.map(query)));
  return seeds.filter(({ state }) => !state.isClientPort && state.directoryId !== node.identity.directoryId);
}

/**
 * Throws if a node that is a cluster by itself names only seeds of another one. The operator wants it to join, and it
 * would instead go on alone.
 */
export async function checkLoneNodeSeeds(node: Established, quorum: QuorumReplica, ports: CallPorts): Promise<void> {
  const { identity, directory, isNew } = node;
  if (isNew || quorum.voters().ids.join() !== String(identity.nodeId) || founderList(node).isFounder) return;
  const members = (await querySeeds(node, ports)).filter(({ state }) => state.isMember);
  const [first] = members;
  if (first === undefined || members.some(({ state }) => state.clusterId === identity.clusterId)) return;
  throw new StartRefused(
    `${directory} holds cluster ${identity.clusterId}, but ${nameSeeds([first])} belongs to cluster ${first.state.clusterId}`,
    'two clusters cannot be merged: join with an empty directory (log.dirs), or start this node without that seed',
  );
}

/** What a running node owes to founding: it wakes the waiting founders, and gives up an identity that leads nowhere. */
export class SeedWatch {
  readonly #node: Established;
  readonly #quorum: QuorumReplica;
  readonly #ports: WatchPorts;
  #timer: Timer | undefined;
  #isClosed = false;

  /** Call it before the quorum starts. */
  constructor(node: Established, quorum: QuorumReplica, ports: WatchPorts) {
    this.#node = node;
    this.#quorum = quorum;
    this.#ports = ports;
    if (!node.isNew) return;
    if (node.identity.firstVoters === undefined) this.#checkLater();
    else {
      const stop = quorum.subscribe({
        onLeader: () => {
          stop();
          void querySeeds(node, ports, true);
        },
      });
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
  }

  get #isEmpty(): boolean {
    return !this.#isClosed && this.#quorum.own().logEndOffset === 0;
  }

  #checkLater(): void {
    this.#timer = runAfter(this.#ports, EMPTY_CHECK_MS, () => void this.#check());
  }

  /** The founder may have lost its disk before this node fetched, or two nodes may have drawn a quorum id at once. */
  async #check(): Promise<void> {
    if (!this.#isEmpty) return;
    const { identity, restart } = this.#node;
    const seeds = await querySeeds(this.#node, this.#ports);
    if (!this.#isEmpty) return;
    if (!isAbandoned(identity, seeds)) return this.#checkLater();
    const action = restart === undefined ? 'start it again, and it' : 'it';
    this.#ports.logger.warn(
      `no seed has the metadata of the cluster that this node has joined; ${action} looks for one again`,
    );
    restart?.();
  }
}

/**
 * Whether seeds respond, and none of them has the records of the history that the node has adopted or is about to write
 * the first ones. Other joiners without records do not count, or two of them would wait for each other.
 */
export function isAbandoned(
  { clusterId, quorumId }: { readonly clusterId: string; readonly quorumId?: string },
  seeds: readonly RespondingSeed[],
): boolean {
  const same = seeds.filter(
    ({ state }) => state.isMember && state.clusterId === clusterId && isSameHistory(state.quorumId, quorumId),
  );
  return seeds.length > 0 && !same.some(({ state }) => state.logEndOffset > 0 || !state.hasSeenCluster);
}
