import { type LeaderEpoch, NO_LEADER, type NodeId, type Uuid } from '@moldau/core';
import type { MembershipOptions } from '../quorum-ports.ts';
import type { Role } from '../role.ts';
import type { VoterSet } from './voter-set.ts';

interface QuorumView {
  readonly settings: { readonly membership?: MembershipOptions | undefined };
  readonly voters: VoterSet;
  readonly epoch: LeaderEpoch;
  readonly leader: NodeId;
  readonly role: Role;
}

/**
 * Where the other nodes are. The VotersRecord may be out of date, and only a leader can correct it, so the addresses
 * that messages carry take precedence (R22).
 */
export class PeerAddresses {
  readonly #quorum: QuorumView;
  /** The voters that have sent requests from an address other than the recorded one. */
  readonly #moved = new Map<NodeId, { readonly directoryId: Uuid; readonly address: string }>();
  #leader: { readonly epoch: LeaderEpoch; readonly address: string } | undefined;
  /** A static leader that was not found at its configured address. */
  #misconfigured: NodeId | undefined;
  #nextSeed = 0;

  constructor(quorum: QuorumView) {
    this.#quorum = quorum;
  }

  /** Undefined if the transport must use the configured address, as it does for the voters of a static quorum. */
  of(id: NodeId): string | undefined {
    const { voters, leader, epoch } = this.#quorum;
    const voter = voters.get(id);
    if (voter !== undefined && !voters.isKeyed && id !== this.#misconfigured) return undefined;
    if (id === leader && this.#leader?.epoch === epoch) return this.#leader.address;
    const moved = this.#moved.get(id);
    return moved !== undefined && moved.directoryId === voter?.directoryId ? moved.address : voter?.address;
  }

  get ofLeader(): string | undefined {
    const { settings, role, leader, epoch } = this.#quorum;
    if (role.name === 'leader') return settings.membership?.address;
    if (leader === NO_LEADER) return undefined;
    return this.#leader?.epoch === epoch ? this.#leader.address : this.of(leader);
  }

  /** Notes the address that a request names as its sender's. */
  heardFrom(id: NodeId, directoryId: Uuid, address: string | undefined): void {
    const voter = this.#quorum.voters.get(id);
    if (!address || voter?.directoryId !== directoryId) return;
    if (address === voter.address) this.#moved.delete(id);
    else this.#moved.set(id, { directoryId, address });
    // A leader that sends requests has stepped down or restarted, perhaps at another address than it led from.
    this.heardOfLeader(this.#quorum.epoch, id, address);
  }

  /** Notes the address that a message names for a leader. An address that works is not replaced. */
  heardOfLeader(epoch: LeaderEpoch, leader: NodeId, address: string | undefined): void {
    const quorum = this.#quorum;
    if (!address || epoch !== quorum.epoch || leader !== quorum.leader) return;
    const works = quorum.role.name === 'follower' && quorum.role.hasFetched;
    if (!works) this.#leader = { epoch, address };
  }

  /**
   * Returns to the recorded address of a voter that was not found. A voter that has moved will say so again. For a
   * static leader, alternates between the configured address and the one that it names.
   */
  notFound(id: NodeId): void {
    this.#moved.delete(id);
    const { voters, leader } = this.#quorum;
    if (id === leader && !voters.isKeyed) this.#misconfigured = this.#misconfigured === id ? undefined : id;
  }

  /** The next seeds to query for the leader, in turn. */
  nextSeeds(count: number): string[] {
    const { membership } = this.#quorum.settings;
    const seeds = membership?.seeds().filter((seed) => seed !== membership.address) ?? [];
    return Array.from({ length: Math.min(count, seeds.length) }, () => seeds[this.#nextSeed++ % seeds.length]!);
  }
}
