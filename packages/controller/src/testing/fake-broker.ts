import { minOf, pushAll } from '@moldau/core';
import type { PartitionRegistration } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';

export interface Entry {
  readonly epoch: number;
  readonly value: number;
}

/** A broker's view of the cluster metadata, which may be stale. */
export interface MetadataView {
  readonly partition: PartitionRegistration;
  readonly minimum: number;
  readonly brokerEpochs: ReadonlyMap<number, number>;
  readonly endOffset: number;
}

/** The replication state of a leader in one leader epoch. */
interface LeaderState {
  readonly epoch: number;
  readonly epochStart: number;
  partitionEpoch: number;
  isr: readonly number[];
  /** Replicas that an in-flight proposal may have added, with their broker epochs. */
  added: ReadonlyMap<number, number>;
  removed: readonly number[];
  attempts: number;
  withdrawn: boolean;
  highWatermark: number;
  readonly positions: Map<number, { readonly brokerEpoch: number; readonly end: number }>;
}

export interface Proposal {
  readonly from: FakeBroker;
  readonly brokerEpoch: number;
  readonly made: Pick<LeaderState, 'epoch' | 'partitionEpoch'>;
  readonly isr: messages.peer.IsrMember[];
}

/**
 * One broker process with its replica of the only partition, reduced to the rules of P2, P6 and P9. It acts on the last
 * metadata that it received, however old.
 */
export class FakeBroker {
  readonly id: number;
  readonly brokerEpoch: number;
  readonly log: Entry[];
  known: MetadataView;
  leading: LeaderState | undefined;
  /** Records below this offset survive a crash. */
  flushed: number;

  constructor(id: number, brokerEpoch: number, log: Entry[], known: MetadataView) {
    this.id = id;
    this.brokerEpoch = brokerEpoch;
    this.log = log;
    this.flushed = log.length;
    this.known = known;
    this.learn(known);
  }

  learn(known: MetadataView): void {
    this.known = known;
    const { leader, leaderEpoch, partitionEpoch, isr, replicas } = known.partition;
    if (!replicas.includes(this.id as never)) this.truncate(0);
    if (leader !== this.id) {
      this.leading = undefined;
      return;
    }
    const role = this.leading;
    if (role?.epoch === leaderEpoch) {
      if (partitionEpoch > role.partitionEpoch) this.#settle(role, isr, partitionEpoch);
      for (const [id, { brokerEpoch }] of role.positions)
        if (known.brokerEpochs.get(id) !== brokerEpoch) role.positions.delete(id);
      return;
    }
    const settled = { isr, partitionEpoch, added: new Map(), removed: [], attempts: 0, withdrawn: false };
    const epochStart = this.log.length;
    this.leading = { epoch: leaderEpoch, epochStart, highWatermark: 0, positions: new Map(), ...settled };
  }

  truncate(length: number): void {
    this.log.length = Math.min(this.log.length, length);
    this.flushed = Math.min(this.flushed, length);
  }

  /** Truncates to the prefix shared with the leader, reports that offset, and then copies up to `entries` records. */
  fetchFrom(leader: FakeBroker, entries: number): void {
    const { partition } = this.known;
    const role = leader.leading;
    if (partition.leader !== leader.id || role?.epoch !== partition.leaderEpoch) return;
    if (!leader.known.partition.replicas.includes(this.id as never)) return;
    const previous = role.positions.get(this.id)?.brokerEpoch ?? -1;
    if (Math.max(previous, leader.known.brokerEpochs.get(this.id) ?? -1) > this.brokerEpoch) return;
    this.truncate(sharedLength(this.log, leader.log));
    this.flushed = this.log.length;
    role.positions.set(this.id, { brokerEpoch: this.brokerEpoch, end: this.flushed });
    pushAll(this.log, leader.log.slice(this.log.length, this.log.length + entries));
  }

  /** Advances and returns the high watermark (P2, P9), or returns undefined while it must not advance. */
  advance(): number | undefined {
    const role = this.leading;
    if (role === undefined || role.isr.length < this.known.minimum) return undefined;
    const members = new Set([...role.isr, ...role.added.keys()]);
    this.flushed = this.log.length;
    const ends = [...members].map((id) => (id === this.id ? this.flushed : (role.positions.get(id)?.end ?? 0)));
    role.highWatermark = Math.max(role.highWatermark, minOf(ends));
    return role.highWatermark;
  }

  /** Proposes to add `id` to the ISR or to remove it, or repeats a proposal that has no response yet. */
  propose(id: number): Proposal | undefined {
    const role = this.leading;
    if (role === undefined || id === this.id) return undefined;
    if (role.attempts === 0) {
      const position = role.positions.get(id);
      if (role.isr.includes(id)) role.removed = [id];
      else if (position !== undefined && position.end >= Math.max(role.highWatermark, role.epochStart))
        role.added = new Map([[id, position.brokerEpoch]]);
      else return undefined;
    }
    role.attempts++;
    const kept = role.isr.filter((member) => role.withdrawn || !role.removed.includes(member));
    const isr = kept.map((brokerId) => ({ brokerId, brokerEpoch: this.known.brokerEpochs.get(brokerId) ?? -1 }));
    for (const [brokerId, brokerEpoch] of role.withdrawn ? [] : role.added) isr.push({ brokerId, brokerEpoch });
    const { epoch, partitionEpoch } = role;
    return { from: this, brokerEpoch: this.brokerEpoch, made: { epoch, partitionEpoch }, isr };
  }

  decided({ made }: Proposal, result: messages.peer.ProposalResult): void {
    const role = this.leading;
    if (role?.epoch !== made.epoch) return;
    if (result.error === 0) {
      if (result.leaderEpoch > role.epoch) this.leading = undefined;
      else if (result.partitionEpoch > role.partitionEpoch) this.#settle(role, result.isr, result.partitionEpoch);
    } else if (role.partitionEpoch === made.partitionEpoch && role.attempts > 0) {
      if (role.attempts === 1) this.#settle(role, role.isr, role.partitionEpoch);
      else Object.assign(role, { attempts: role.attempts - 1, withdrawn: true });
    }
  }

  #settle(role: LeaderState, isr: readonly number[], partitionEpoch: number): void {
    Object.assign(role, { isr, partitionEpoch, added: new Map(), removed: [], attempts: 0, withdrawn: false });
  }
}

export function sharedLength(a: readonly Entry[], b: readonly Entry[]): number {
  const differs = a.findIndex((entry, i) => entry.value !== b[i]?.value || entry.epoch !== b[i]?.epoch);
  return differs < 0 ? a.length : differs;
}
