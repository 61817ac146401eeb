import { Errors, type IoDone, invariant, type LeaderEpoch, MachineHost, type NodeId, type Offset } from '@moldau/core';
import { fetchPosition } from './fetch-position.ts';
import { mayBeDuplicate } from './membership/duplicate-process.ts';
import { DuplicateWatch } from './membership/duplicate-watch.ts';
import { ForeignNodes } from './membership/foreign-nodes.ts';
import {
  checkVoterChange,
  rejectChange,
  type VoterChange,
  type VoterChangeCheck,
  type VoterChangeRejection,
} from './membership/voter-change.ts';
import { VoterSet } from './membership/voter-set.ts';
import type { FetchSnapshotRequest, RaftRequest, RaftResponse, SnapshotId } from './messages.ts';
import { QuorumActivity } from './quorum-activity.ts';
import type { QuorumListener, QuorumOptions, QuorumPorts } from './quorum-ports.ts';
import { type OwnStatus, ownStatus, type QuorumStatus, quorumStatus } from './quorum-status.ts';
import type { Outgoing, RaftEffect, RaftInput } from './raft-effect.ts';
import type { RaftLog } from './raft-log.ts';
import { RaftNode } from './raft-node.ts';
import { progressOfNode } from './replica-progress.ts';
import { SnapshotCopier, writeChunks } from './snapshot-copier.ts';

type Reply = (response: RaftResponse) => void;
type EffectOf<Type extends RaftEffect['type']> = Extract<RaftEffect, { type: Type }>;

/**
 * This node's replica of the metadata log, as voter or observer. Controller and broker share one per process. RaftNode
 * makes the decisions, and this class performs its effects on the log, the vote store and the transport.
 */
export class QuorumReplica {
  readonly activity: QuorumActivity;
  readonly #ports: QuorumPorts;
  readonly #nodeId: NodeId;
  readonly #node: RaftNode;
  readonly #host: MachineHost<RaftInput, RaftEffect>;
  readonly #copier: SnapshotCopier;
  readonly #listeners = new Set<QuorumListener>();
  /** Inbound requests that await a response, by call number. The transport's deadline limits each one. */
  readonly #calls = new Map<number, Reply>();
  #nextCall = 0;
  /** The offset last passed to `applied`. Undefined if the listeners apply records synchronously in `onCommitted`. */
  #applied: Offset | undefined;
  /** Why the last fetched records were rejected. A repeated reason is not logged again. */
  #rejected: string | undefined;
  readonly #foreignNodes: ForeignNodes;
  readonly #duplicates: DuplicateWatch;
  #closed = false;

  constructor(options: QuorumOptions, ports: QuorumPorts) {
    const { log, votes, random, transport } = ports;
    this.#ports = ports;
    this.#nodeId = options.nodeId;
    finishInstallation(log);
    this.#node = new RaftNode({ ...options, voters: new VoterSet(options.voters) }, log, votes.read(), random);
    this.#host = new MachineHost<RaftInput, RaftEffect>(this.#node, ports, (effect) => this.#perform(effect));
    this.activity = new QuorumActivity(this.#node.state, ports.clock);
    this.#foreignNodes = new ForeignNodes(this.#node.state, ports.logger);
    this.#duplicates = new DuplicateWatch(this.#node.state, ports);
    this.#copier = new SnapshotCopier(log);
    log.onFlushed(() => this.#host.handle({ type: 'logAdvanced' }));
    transport.onBroken((node) => this.#host.handle({ type: 'broken', node }));
  }

  /** Listeners that subscribe before `start` miss nothing. Returns a function that unsubscribes. */
  subscribe(listener: QuorumListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  start(): void {
    this.#host.handle({ type: 'start' });
  }

  /**
   * Stops the replica. A leader resigns first, so that the other voters need not wait for a timeout. No listener is
   * called afterwards.
   */
  close(): void {
    this.resign();
    this.#closed = true;
    this.#host.close();
  }

  /**
   * Resigns the leadership immediately, and names the `avoided` voters last as its successors. Has no effect if this node
   * is not the leader.
   */
  resign(avoided: readonly NodeId[] = []): void {
    this.#host.handle({ type: 'resign', avoided });
  }

  /**
   * Appends one metadata batch and returns its last offset, or undefined if this node does not lead `epoch`. The batch
   * is committed once `onCommitted` reports a higher offset.
   */
  append(epoch: LeaderEpoch, batch: Buffer): Offset | undefined {
    const { role, epoch: current } = this.#node.state;
    if (role.name !== 'leader' || epoch !== current || this.#closed) return undefined;
    const first = this.#ports.log.endOffset;
    const last = this.#ports.log.appendBatch(batch, epoch);
    this.activity.appended(first);
    this.#host.handle({ type: 'logAdvanced' });
    return last;
  }

  /** The newest voter set in the log, committed or not. Without one, the set that the node was started with. */
  voters(): VoterSet {
    return this.#node.state.voters;
  }

  /** Returns the set that `appendVoterChange` would append now, or why it would not. */
  checkVoterChange(change: VoterChange, unavailable: readonly NodeId[] = []): VoterChangeCheck {
    return checkVoterChange(this.#node.state, change, unavailable, this.#ports.clock.now());
  }

  /**
   * Appends a VotersRecord if the change is safe. The new set applies at once. It is committed when `onCommitted` reports
   * an offset above `offset`, and a leader that it removes then resigns.
   */
  appendVoterChange(
    epoch: LeaderEpoch,
    change: VoterChange,
    unavailable: readonly NodeId[] = [],
  ): { readonly voters: VoterSet; readonly offset: Offset } | VoterChangeRejection {
    if (epoch !== this.#node.state.epoch || this.#closed)
      return rejectChange('not-leader', `this node does not lead epoch ${epoch} of the metadata quorum`);
    const checked = this.checkVoterChange(change, unavailable);
    if ('problem' in checked) return checked;
    const first = this.#ports.log.endOffset;
    const offset = this.#ports.log.appendVoters(epoch, checked.voters);
    this.activity.appended(first);
    this.#host.handle({ type: 'logAdvanced' });
    return { voters: checked.voters, offset };
  }

  /**
   * Handles a request from another node. `reply` is called once, possibly much later, because a fetch is a long poll.
   */
  handle(request: RaftRequest, reply: Reply): void {
    const call = this.#nextCall++;
    this.#calls.set(call, (response) => {
      if (response.error === Errors.DUPLICATE_VOTER) this.#duplicates.noteRequest(request);
      if (response.type === 'fetch' && response.error === Errors.NONE) this.#duplicates.noteFetch();
      reply(response);
    });
    this.#foreignNodes.noteRequest(request);
    this.#host.handle({ type: 'request', call, request });
  }

  /** Whether `handle` would reject the request now, because another process may run under its sender's key (R37). */
  mayBeDuplicate(request: RaftRequest): boolean {
    return mayBeDuplicate(this.#node.state, request, this.#ports.clock.now());
  }

  /** Whether this node is the only voter, and no other node has yet shown that it follows this process (R37). */
  get mayBeCopy(): boolean {
    return this.#node.state.isOnlyVoter && !this.#duplicates.hasBeenAccepted;
  }

  /**
   * Reports that all records below `offset` are applied here. The next fetch passes this to the leader. Only listeners
   * that apply records asynchronously call it: once before `start`, and then after each advance.
   */
  applied(offset: Offset): void {
    this.#applied = offset;
    this.#appliedHere();
  }

  /** Leader only: the offset below which that node has applied all records, or 0 if unknown. */
  appliedBy(nodeId: NodeId): Offset {
    const { role, highWatermark } = this.#node.state;
    if (role.name !== 'leader') return 0 as Offset;
    if (nodeId === this.#nodeId) return this.#atMostApplied(highWatermark);
    return progressOfNode(role, nodeId)?.applied ?? (0 as Offset);
  }

  status(): QuorumStatus {
    const { state } = this.#node;
    const status = quorumStatus(state, this.#ports.clock.now());
    return state.settings.membership === undefined ? status : { ...status, foreignNodes: this.#foreignNodes.all };
  }

  own(): OwnStatus {
    return ownStatus(this.#node.state);
  }

  /**
   * Writes a snapshot of the records below `id.endOffset`, which must be committed. The log is then deleted only up to
   * the previous snapshot, so that a slightly lagging replica can still catch up from records.
   */
  writeSnapshot(id: SnapshotId, chunks: Iterable<Buffer>, done: IoDone): void {
    const { log } = this.#ports;
    const { highWatermark } = this.#node.state;
    invariant(
      id.endOffset <= highWatermark,
      `a metadata snapshot at offset ${id.endOffset} is above the high watermark ${highWatermark}`,
    );
    const previous = log.latestSnapshot;
    writeChunks(log, id, chunks, (error) => {
      if (error === null && !this.#closed && previous !== undefined && previous.endOffset < id.endOffset)
        log.deleteBefore(previous.endOffset);
      done(error);
    });
  }

  #perform(effect: RaftEffect): void {
    const { log, logger, halt } = this.#ports;
    switch (effect.type) {
      case 'send':
      case 'reply':
        this.#release(effect);
        break;
      case 'persistVote':
        this.#persistVote(effect);
        break;
      case 'replyWithRecords':
        this.#replyWithRecords(effect);
        break;
      case 'replyWithSnapshot':
        this.#replyWithSnapshot(effect);
        break;
      case 'appendLeaderChange':
        this.#ports.fetchStatus?.resumed();
        log.appendLeaderChange(effect.epoch, this.#nodeId, effect.voters, effect.granting);
        break;
      case 'storeSnapshot':
        this.#copier.store(effect.copy, effect.bytes, (bytes) =>
          this.#host.handle({ type: 'snapshotStored', copy: effect.copy, bytes }),
        );
        break;
      case 'appendFetched':
      case 'truncate':
      case 'installSnapshot':
        this.#changeLog(effect);
        break;
      case 'halt':
        logger.error('halting because the metadata quorum is inconsistent', { reason: effect.reason });
        halt(effect.reason);
        break;
      default:
        this.#notifyListeners(effect);
    }
  }

  #release(outgoing: Outgoing): void {
    if (outgoing.type === 'reply') {
      this.#reply(outgoing.call, outgoing.response);
      return;
    }
    const { to, request, address } = outgoing;
    // A fetch's `highWatermark` reports what this node has applied. It is set only now, because the listeners may have
    // applied more since the request was built.
    const stamped =
      request.type === 'fetch' ? { ...request, highWatermark: this.#atMostApplied(request.highWatermark) } : request;
    const done = (response: RaftResponse | undefined) => {
      if (response !== undefined) this.#foreignNodes.noteResponse(to, address, response);
      if (response !== undefined && !this.#closed) this.#duplicates.noteResponse(response);
      this.#host.handle({ type: 'response', from: to, request, response });
    };
    this.#ports.transport.send(to, stamped, done, address);
  }

  #reply(call: number, response: RaftResponse): void {
    const reply = this.#calls.get(call);
    this.#calls.delete(call);
    reply?.(response);
  }

  #persistVote({ vote, thenSend }: EffectOf<'persistVote'>): void {
    const { votes, halt } = this.#ports;
    votes.write(vote, (error) => {
      if (error !== null) halt(`the metadata quorum vote of epoch ${vote.epoch} cannot be stored: ${error.message}`);
      if (this.#closed) return;
      for (const outgoing of thenSend) this.#release(outgoing);
      this.#host.handle({ type: 'voteFlushed', vote });
    });
  }

  #replyWithRecords({ call, request, response }: EffectOf<'replyWithRecords'>): void {
    const { log } = this.#ports;
    const records = log.read(request.fetchOffset, request.maxBytes);
    if (records !== undefined) {
      this.#reply(call, { ...response, records });
      return;
    }
    log.load(request.fetchOffset, (error) => {
      if (error !== null) this.#reply(call, { ...response, error: Errors.KAFKA_STORAGE_ERROR });
      // The role or the log may have changed during the read, so handle the request again.
      else this.#host.handle({ type: 'request', call, request });
    });
  }

  #replyWithSnapshot({ call, request, response }: EffectOf<'replyWithSnapshot'>): void {
    const { snapshot, position, maxBytes }: FetchSnapshotRequest = request;
    this.#ports.log.readSnapshot(snapshot, position, maxBytes, (error, part) => {
      if (part !== undefined && part.bytes.length > 0) this.#reply(call, { ...response, ...part });
      else if (error === null) this.#reply(call, { ...response, error: Errors.POSITION_OUT_OF_RANGE });
      else if (error.code === 'ENOENT') this.#reply(call, { ...response, error: Errors.SNAPSHOT_NOT_FOUND });
      else this.#reply(call, { ...response, error: Errors.KAFKA_STORAGE_ERROR });
    });
  }

  #changeLog(effect: EffectOf<'appendFetched' | 'truncate' | 'installSnapshot'>): void {
    const { log, logger, fetchStatus } = this.#ports;
    let rejected: string | undefined;
    if (effect.type === 'appendFetched') {
      const first = log.endOffset;
      rejected = log.appendFetched(effect.records);
      this.activity.fetched(first);
      if (rejected !== undefined && rejected !== this.#rejected)
        logger.warn('cannot append the records fetched from the metadata leader; retrying', { reason: rejected });
      this.#rejected = rejected;
      if (rejected === undefined) fetchStatus?.resumed();
      else fetchStatus?.stopped(rejected);
    } else if (effect.type === 'truncate') {
      logger.info('metadata log truncated to agree with the leader', { from: log.endOffset, to: effect.offset });
      log.truncateTo(effect.offset);
    } else {
      logger.info('metadata log replaced by a snapshot of the leader', { endOffset: effect.id.endOffset });
      log.resetToSnapshot(effect.id);
      fetchStatus?.resumed(); // The snapshot replaces any rejected records, and no others need follow it.
      for (const listener of this.#listeners) listener.onSnapshot?.(effect.id);
    }
    this.#host.handle({ type: 'logChanged', rejected: rejected !== undefined });
  }

  #notifyListeners(effect: EffectOf<'leading' | 'following' | 'committed' | 'applied'>): void {
    if (effect.type === 'committed') this.activity.committed(effect.highWatermark);
    for (const listener of this.#listeners) {
      if (effect.type === 'leading') listener.onLeader?.(effect.epoch, effect.epochStart);
      if (effect.type === 'following') listener.onFollower?.(effect.epoch, effect.leader);
      if (effect.type === 'committed') listener.onCommitted?.(effect.highWatermark);
      if (effect.type === 'applied') listener.onApplied?.(effect.node, effect.offset);
    }
    if (effect.type === 'committed' && this.#applied === undefined) this.#appliedHere();
  }

  #appliedHere(): void {
    const { role, highWatermark } = this.#node.state;
    if (role.name !== 'leader') return;
    const offset = this.#atMostApplied(highWatermark);
    for (const listener of this.#listeners) listener.onApplied?.(this.#nodeId, offset);
  }

  #atMostApplied(highWatermark: Offset): Offset {
    return Math.min(highWatermark, this.#applied ?? highWatermark) as Offset;
  }
}

/** Installs a snapshot that was fully downloaded before a crash, but had not yet replaced the log. */
function finishInstallation(log: RaftLog): void {
  const { latestSnapshot } = log;
  if (latestSnapshot === undefined) return;
  const { kind } = fetchPosition(log, latestSnapshot.endOffset, latestSnapshot.epoch);
  if (kind !== 'matches') log.resetToSnapshot(latestSnapshot);
}
