import { Errors, type IoDone, invariant, type LeaderEpoch, MachineHost, type NodeId, type Offset } from '@moldau/core';
import { fetchPosition } from './fetch-position.ts';
import type { FetchSnapshotRequest, RaftRequest, RaftResponse, SnapshotId } from './messages.ts';
import { QuorumActivity } from './quorum-activity.ts';
import type { QuorumListener, QuorumOptions, QuorumPorts } from './quorum-ports.ts';
import { type QuorumStatus, quorumStatus } from './quorum-status.ts';
import type { Outgoing, RaftEffect, RaftInput } from './raft-effect.ts';
import type { RaftLog } from './raft-log.ts';
import { RaftNode } from './raft-node.ts';
import { SnapshotCopier, writeChunks } from './snapshot-copier.ts';
import { VoterSet } from './voter-set.ts';

type Reply = (response: RaftResponse) => void;
type EffectOf<Type extends RaftEffect['type']> = Extract<RaftEffect, { type: Type }>;

/**
 * This node's part in the metadata quorum: voter or observer, one per process, shared by controller and broker. RaftNode
 * decides; this class does what it asks for, with log, vote store and transport.
 */
export class QuorumReplica {
  readonly activity: QuorumActivity;
  readonly #ports: QuorumPorts;
  readonly #nodeId: NodeId;
  readonly #node: RaftNode;
  readonly #host: MachineHost<RaftInput, RaftEffect>;
  readonly #copier: SnapshotCopier;
  readonly #listeners = new Set<QuorumListener>();
  /** Requests of other nodes not yet answered, by number. Each of them ends with its transport's deadline. */
  readonly #calls = new Map<number, Reply>();
  #nextCall = 0;
  /** Undefined while the listeners apply within `onCommitted`. */
  #applied: Offset | undefined;
  /** Why the last records of the leader could not be taken. */
  #refused: string | undefined;
  /** Nodes that said they are of another cluster. */
  readonly #strangers = new Set<NodeId>();
  #closed = false;

  constructor(options: QuorumOptions, ports: QuorumPorts) {
    const { log, votes, random, transport } = ports;
    this.#ports = ports;
    this.#nodeId = options.nodeId;
    finishInstallation(log);
    this.#node = new RaftNode({ ...options, voters: new VoterSet(options.voters) }, log, votes.read(), random);
    this.#host = new MachineHost<RaftInput, RaftEffect>(this.#node, ports, (effect) => this.#perform(effect));
    this.activity = new QuorumActivity(this.#node.state, ports.clock);
    this.#copier = new SnapshotCopier(log);
    log.onFlushed(() => this.#host.handle({ type: 'logAdvanced' }));
    transport.onBroken((node) => this.#host.handle({ type: 'broken', node }));
  }

  /** Listeners attached before `start` miss nothing. The returned function detaches. */
  subscribe(listener: QuorumListener): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  start(): void {
    this.#host.handle({ type: 'start' });
  }

  /** A leader says goodbye first, so that the others need not wait for a timeout. No listener is called afterwards. */
  close(): void {
    this.resign();
    this.#closed = true;
    this.#host.close();
  }

  /** Gives leadership away at once; without effect on others. */
  resign(): void {
    this.#host.handle({ type: 'resign' });
  }

  /**
   * One metadata batch; offsets are assigned. Answers its last offset, or undefined when this node does not lead `epoch`
   * (any more). It is committed once `onCommitted` reports more than that offset.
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

  /** A request from another node. Answered once, maybe much later: a fetch waits for news. */
  handle(request: RaftRequest, reply: Reply): void {
    const call = this.#nextCall++;
    this.#calls.set(call, reply);
    this.#host.handle({ type: 'request', call, request });
  }

  /**
   * Everything below `offset` is applied here; the next fetch tells the leader. Only for listeners that do not apply
   * everything within `onCommitted`: call it once before `start`, then whenever they got further.
   */
  applied(offset: Offset): void {
    this.#applied = offset;
    this.#appliedHere();
  }

  /** Leader only: everything below is applied at that node, as it last reported; 0 where unknown. */
  appliedBy(nodeId: NodeId): Offset {
    const { role, highWatermark } = this.#node.state;
    if (role.name !== 'leader') return 0 as Offset;
    if (nodeId === this.#nodeId) return this.#atMostApplied(highWatermark);
    return role.replicas.get(nodeId)?.applied ?? (0 as Offset);
  }

  status(): QuorumStatus {
    return quorumStatus(this.#node.state, this.#ports.clock.now());
  }

  /** What `status` leaves out of this replica itself. */
  own(): { readonly isVoter: boolean; readonly votedFor: NodeId; readonly logEndOffset: Offset } {
    const { isVoter, vote, log } = this.#node.state;
    return { isVoter, votedFor: vote.votedFor, logEndOffset: log.endOffset };
  }

  /**
   * Stores a snapshot of everything below `id.endOffset`, which must be committed. The log then begins at the snapshot
   * before this one, so that a replica slightly behind can still catch up from records.
   */
  writeSnapshot(id: SnapshotId, chunks: Iterable<Buffer>, done: IoDone): void {
    const { log } = this.#ports;
    const { highWatermark } = this.#node.state;
    invariant(
      id.endOffset <= highWatermark,
      `a snapshot at ${id.endOffset} is above the high watermark ${highWatermark}`,
    );
    const former = log.latestSnapshot;
    writeChunks(log, id, chunks, (error) => {
      if (error === null && former !== undefined && former.endOffset < id.endOffset) log.deleteBefore(former.endOffset);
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
        logger.error('the metadata quorum is broken', { reason: effect.reason });
        halt(effect.reason);
        break;
      default:
        this.#tell(effect);
    }
  }

  #release(outgoing: Outgoing): void {
    if (outgoing.type === 'reply') {
      this.#reply(outgoing.call, outgoing.response);
      return;
    }
    const { to, request } = outgoing;
    // Asked for only now: listeners have applied what this very turn committed.
    const stamped =
      request.type === 'fetch' ? { ...request, highWatermark: this.#atMostApplied(request.highWatermark) } : request;
    this.#ports.transport.send(to, stamped, (response) => {
      if (response?.error === Errors.INCONSISTENT_CLUSTER_ID) this.#warnOfStranger(to);
      this.#host.handle({ type: 'response', from: to, request, response });
    });
  }

  #warnOfStranger(node: NodeId): void {
    if (this.#strangers.has(node)) return;
    this.#strangers.add(node);
    const hint = 'to join them, give both the same cluster.id, and the newer one an empty directory';
    this.#ports.logger.warn(`node ${node} is of another cluster; ${hint}`);
  }

  #reply(call: number, response: RaftResponse): void {
    const reply = this.#calls.get(call);
    this.#calls.delete(call);
    reply?.(response);
  }

  #persistVote({ vote, thenSend }: EffectOf<'persistVote'>): void {
    const { votes, halt } = this.#ports;
    votes.write(vote, (error) => {
      if (error !== null) halt(`the vote of epoch ${vote.epoch} cannot be stored: ${error.message}`);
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
      // The world may have changed meanwhile: the request is judged anew.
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
    const { log, logger } = this.#ports;
    let refused: string | undefined;
    if (effect.type === 'appendFetched') {
      const first = log.endOffset;
      refused = log.appendFetched(effect.records);
      this.activity.fetched(first);
      if (refused !== undefined && refused !== this.#refused)
        logger.warn('records from the metadata leader cannot be taken; asking until they can', { reason: refused });
      this.#refused = refused;
    } else if (effect.type === 'truncate') {
      logger.info('metadata log truncated to agree with the leader', { from: log.endOffset, to: effect.offset });
      log.truncateTo(effect.offset);
    } else {
      logger.info('metadata log replaced by a snapshot of the leader', { endOffset: effect.id.endOffset });
      log.resetToSnapshot(effect.id);
      for (const listener of this.#listeners) listener.onSnapshot?.(effect.id);
    }
    this.#host.handle({ type: 'logChanged', refused: refused !== undefined });
  }

  #tell(effect: EffectOf<'leading' | 'following' | 'committed' | 'applied'>): void {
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

/** A snapshot that came whole before a crash, but did not yet replace the log that lacks what it holds. */
function finishInstallation(log: RaftLog): void {
  const { latestSnapshot } = log;
  if (latestSnapshot === undefined) return;
  const { kind } = fetchPosition(log, latestSnapshot.endOffset, latestSnapshot.epoch);
  if (kind !== 'matches') log.resetToSnapshot(latestSnapshot);
}
