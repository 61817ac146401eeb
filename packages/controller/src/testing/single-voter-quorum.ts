import {
  type Configuration,
  defaultConfiguration,
  Errors,
  type LeaderEpoch,
  type NodeId,
  type Offset,
  type StreamEnd,
  type StreamHandler,
  type Transport,
  type Uuid,
  ZERO_UUID,
} from '@moldau/core';
import { MetadataLoader } from '@moldau/metadata';
import type { QuorumListener, QuorumStatus, VoterChangeRejection } from '@moldau/raft';
import { encodeControlBatch, nextOffset, stampBatch } from '@moldau/records';
import { AuditLog } from '@moldau/security';
import { noMetrics, silentLogger, VirtualTime } from '@moldau/test-kit';
import { ControllerHost } from '../runtime/controller-host.ts';

/** A ControllerHost on a fake quorum. The test decides when records commit and when the clock advances. */
export class SingleVoterQuorum {
  readonly loader = new MetadataLoader();
  readonly host: ControllerHost;
  readonly #applied = new Map<number, Offset>();
  readonly time = new VirtualTime({ wallAtZero: 1_700_000_000_000 });
  #epoch = 0;
  #leads = false;
  #endOffset = 0 as Offset;
  #uncommitted: Buffer[] = [];
  readonly #listeners = new Set<QuorumListener>();
  /** Outgoing calls that have no response yet, by address. */
  readonly calls = new Map<string, StreamHandler>();
  readonly #transport: Transport = {
    open: (address) => ({
      receive: (handler) => this.calls.set(address, handler),
      send: () => true,
      end() {},
      cancel: () => this.calls.delete(address),
      pause() {},
      resume() {},
    }),
  };

  constructor(settings: Partial<Configuration> = {}) {
    const configuration = defaultConfiguration({ 'metadata.max.idle.interval.ms': 0, ...settings });
    this.host = new ControllerHost(
      { nodeId: 1 as NodeId, clusterId: ZERO_UUID, configuration },
      {
        replica: this,
        loader: this.loader,
        clock: this.time,
        timers: this.time,
        logger: silentLogger,
        metrics: noMetrics,
        audit: new AuditLog('denied', { logger: silentLogger, clock: this.time }),
        transport: this.#transport,
        random: {
          next: () => 0,
          integer: () => 0,
          bytes: Buffer.alloc,
          uuid: () => `topic-${this.#endOffset}`.padEnd(22, 'A') as Uuid,
        },
      },
    );
  }

  /** Wins an election, and writes the first record of the new epoch. */
  lead(): void {
    this.#epoch++;
    this.#leads = true;
    const epochStart = this.#endOffset;
    for (const listener of this.#listeners) listener.onLeader?.(this.#epoch as LeaderEpoch, epochStart);
    const voters = [{ voterId: 1 as NodeId, voterDirectoryId: ZERO_UUID }];
    const change = { type: 'leader-change', leaderId: 1 as NodeId, voters, grantingVoters: voters } as const;
    this.append(this.#epoch as LeaderEpoch, encodeControlBatch({ ...change, timestamp: this.time.wall() }));
  }

  /** Loses leadership and drops the uncommitted records. */
  follow(): void {
    this.#leads = false;
    this.#uncommitted = [];
    this.#endOffset = this.loader.loadedOffset;
    for (const listener of this.#listeners) listener.onFollower?.(this.#epoch as LeaderEpoch, 2 as NodeId);
  }

  /** Commits the oldest `batches` uncommitted batches, or all of them. */
  commit(batches = Number.POSITIVE_INFINITY): void {
    for (let i = 0; i < batches && this.#uncommitted.length > 0; i++) this.loader.load(this.#uncommitted.shift()!);
  }

  /** Reports that a broker has applied all records below `offset`. */
  reportApplied(id: number, offset: Offset): void {
    this.#applied.set(id, offset);
    for (const listener of this.#listeners) listener.onApplied?.(id as NodeId, offset);
  }

  /** Ends the call to that address. A successful call gets an empty response. */
  respond(address: string, end: StreamEnd = { kind: 'ok' }): void {
    const handler = this.calls.get(address)!;
    this.calls.delete(address);
    if (end.kind === 'ok') handler.message(Buffer.alloc(0));
    handler.closed(end);
  }

  advance(ms: number): void {
    this.time.jump(ms);
  }

  append(epoch: LeaderEpoch, batch: Buffer): Offset | undefined {
    if (!this.#leads || epoch !== this.#epoch) return undefined;
    stampBatch(batch, 0, this.#endOffset, epoch);
    this.#endOffset = nextOffset(batch);
    this.#uncommitted.push(batch);
    return (this.#endOffset - 1) as Offset;
  }

  /** The voters of this quorum are static. */
  checkVoterChange(): VoterChangeRejection {
    return { problem: { kind: 'static-quorum', error: Errors.UNSUPPORTED_VERSION, reason: 'the voters are static' } };
  }

  appendVoterChange(): VoterChangeRejection {
    return this.checkVoterChange();
  }

  resign(): void {
    this.follow();
  }

  appliedBy(id: NodeId): Offset {
    return this.#applied.get(id) ?? (0 as Offset);
  }

  subscribe(listener: QuorumListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  status(): QuorumStatus {
    const leader = (this.#leads ? 1 : 2) as NodeId;
    const common = { leader, epoch: this.#epoch as LeaderEpoch, highWatermark: this.loader.loadedOffset };
    if (!this.#leads) return { ...common, role: 'follower', voters: [], observers: [] };
    const now = this.time.now();
    const replica = { id: leader, directoryId: ZERO_UUID, logEndOffset: this.#endOffset };
    const silentReplica = { ...replica, id: 2 as NodeId, logEndOffset: -1 as Offset };
    return {
      ...common,
      role: 'leader',
      voters: [{ ...replica, lastFetch: now, lastCaughtUp: now }],
      observers: [{ ...silentReplica, lastFetch: undefined, lastCaughtUp: undefined }],
    };
  }
}
