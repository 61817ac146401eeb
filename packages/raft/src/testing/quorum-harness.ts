import {
  type Instant,
  instantAfter,
  type LeaderEpoch,
  type NodeId,
  type Offset,
  type Uuid,
  ZERO_UUID,
} from '@moldau/core';
import { SeededRandom, silentLogger, VirtualTime } from '@moldau/test-kit';
import type { VoterChange, VoterChangeProblem } from '../membership/voter-change.ts';
import type { VoterKey, VoterSet } from '../membership/voter-set.ts';
import type { RaftRequest, RaftResponse } from '../messages.ts';
import type { MembershipOptions } from '../quorum-ports.ts';
import { QuorumReplica } from '../quorum-replica.ts';
import type { RaftTransport } from '../raft-transport.ts';
import type { QuorumVote } from '../vote-store.ts';
import { MemoryDisk, MemoryVoteStore } from './memory-disk.ts';
import { MemoryRaftLog } from './memory-raft-log.ts';
import { isVoteDurable, type NodeView, QuorumHistory, violatedQuorumRule } from './quorum-rules.ts';

/** The transport's deadline for a call. */
const CALL_TIMEOUT_MS = 2_000;

/**
 * A voter with a wiped disk stays down this long, so that no call, candidate or leader still relies on its old state.
 */
export const ABSENCE_MS = 5_000;

/**
 * A quorum on virtual time, with an unreliable network and disks that lose unflushed writes. All invariants are checked
 * after every event.
 */
export class QuorumHarness {
  readonly time = new VirtualTime();
  readonly random: SeededRandom;
  readonly nodes: HarnessNode[];
  readonly voters: readonly NodeId[];
  readonly #history = new QuorumHistory();
  /** The partitioned links, as `from>to`. */
  readonly #cut = new Set<string>();
  events = 0;
  readonly #isCalm: boolean;

  readonly isDynamic: boolean;

  /** With `calm`, the network never delays a message for long. With `dynamic`, the nodes support voter changes. */
  constructor(options: { seed?: number; voters: number; observers?: number; calm?: boolean; dynamic?: boolean }) {
    this.isDynamic = options.dynamic ?? false;
    this.#isCalm = options.calm ?? false;
    this.random = new SeededRandom(options.seed ?? 0);
    const ids = Array.from({ length: options.voters + (options.observers ?? 0) }, (_, id) => id as NodeId);
    this.voters = ids.slice(0, options.voters);
    this.nodes = ids.map((id) => new HarnessNode(this, id));
  }

  start(): void {
    for (const node of this.nodes) node.start();
  }

  get committedOffset(): Offset {
    return this.#history.committedOffset;
  }

  /** The running leader with the highest epoch. */
  get leader(): HarnessNode | undefined {
    return this.nodes
      .filter((node) => node.leads !== undefined)
      .sort((a, b) => b.leads! - a.leads!)
      .at(0);
  }

  /**
   * Advances time until the condition is true. Throws if that takes longer than `ms`, or if an invariant is violated.
   */
  until(condition: () => boolean, ms: number, what = String(condition)): void {
    const end = instantAfter(this.time.now(), ms);
    while (!condition()) {
      if (!this.time.step(end)) throw new Error(`not within ${ms} ms: ${what}`);
      this.check();
    }
  }

  run(ms: number): void {
    const end = instantAfter(this.time.now(), ms);
    while (this.time.step(end)) this.check();
  }

  check(): void {
    this.events++;
    const violation = violatedQuorumRule(this.#history, this.nodes);
    if (violation !== undefined) throw new Error(`${violation} (at ${this.time.now().toFixed(3)} ms)`);
  }

  /** Only one voter at a time may lose its disk, and only while a majority has caught up and keeps its disks. */
  canLoseDisk(node: HarnessNode): boolean {
    const others = this.nodes.filter((other) => other.isVoter && other !== node);
    const intact = others.filter(({ hasCaughtUp }) => hasCaughtUp).length;
    return node.isVoter && intact * 2 > this.voters.length && !others.some(({ hasForgotten }) => hasForgotten);
  }

  cut(from: HarnessNode, to: HarnessNode): void {
    this.#cut.add(`${from.id}>${to.id}`);
  }

  isolate(node: HarnessNode): void {
    for (const other of this.nodes) {
      if (other === node) continue;
      this.cut(node, other);
      this.cut(other, node);
    }
  }

  heal(): void {
    this.#cut.clear();
  }

  isCut(from: NodeId, to: NodeId): boolean {
    return this.#cut.has(`${from}>${to}`);
  }

  /** Usually up to 2 ms, and occasionally up to 3 s, which is long enough for an election. */
  delay(): number {
    return !this.#isCalm && this.random.oneIn(200) ? this.random.next() * 3_000 : 0.1 + this.random.next() * 2;
  }
}

export class HarnessNode implements NodeView {
  readonly id: NodeId;
  readonly isVoter: boolean;
  readonly #quorum: QuorumHarness;
  #disk: MemoryDisk;
  #wasEmptied = false;
  /** The node cannot start before this time. */
  #absentUntil = 0 as Instant;
  incarnation = 0;
  #votes: MemoryVoteStore;
  #pausedUntil = 0 as Instant;
  #onBroken: (node: NodeId) => void = () => {};
  log: MemoryRaftLog;
  replica: QuorumReplica | undefined;
  leads: LeaderEpoch | undefined;
  highWatermark = 0 as Offset;
  fetchStoppedBy: unknown;
  readonly warnings: string[] = [];

  /** Takes effect at the next start. */
  fetchTimeoutMs = 1_000;
  /** These also take effect at the next start. A node that is not `dynamic` behaves like an older version. */
  isDynamic: boolean;
  staticVoters: readonly NodeId[];
  mayFound = true;
  observesUntilEpoch: LeaderEpoch | undefined;
  /** Where the node listens, and the address that it names instead, if any. */
  address: string;
  advertised: string | undefined;
  /** These take effect at once. */
  seeds: readonly string[] = [];
  registered: readonly HarnessNode[] = [];
  quorumId: Uuid | undefined = 'migra-first' as Uuid;
  acceptsVoterRecords = true;

  constructor(quorum: QuorumHarness, id: NodeId) {
    this.#quorum = quorum;
    this.id = id;
    this.isVoter = quorum.voters.includes(id);
    this.isDynamic = quorum.isDynamic;
    this.staticVoters = quorum.voters;
    this.address = `host-${id}`;
    this.#disk = new MemoryDisk(`disk-${id}`);
    this.log = new MemoryRaftLog(this.#disk, quorum.time, quorum.random);
    this.#votes = new MemoryVoteStore(this.#disk, quorum.time, quorum.random);
  }

  start(): void {
    const { time, random } = this.#quorum;
    if (time.now() < this.#absentUntil) return;
    this.incarnation++;
    const replica: QuorumReplica = new QuorumReplica(
      {
        nodeId: this.id,
        directoryId: this.#disk.id,
        clusterId: ZERO_UUID,
        voters: this.staticVoters.map((id) => ({ id })),
        membership: this.isDynamic ? this.#membership() : undefined,
        observesUntilEpoch: this.observesUntilEpoch,
        electionTimeoutMs: 500,
        fetchTimeoutMs: this.fetchTimeoutMs,
        electionBackoffMaxMs: 250,
      },
      {
        log: this.log,
        votes: this.#votes,
        transport: this.#transport(),
        clock: time,
        timers: { at: (deadline, callback) => time.at(deadline, () => this.#awake(replica, callback)) },
        random,
        logger: { ...silentLogger, warn: (message) => this.warnings.push(message) },
        fetchStatus: {
          stopped: (reason) => (this.fetchStoppedBy = reason),
          resumed: () => (this.fetchStoppedBy = undefined),
        },
        halt: (reason) => {
          throw new Error(`node ${this.id} halted: ${reason}`);
        },
      },
    );
    this.replica = replica;
    this.highWatermark = replica.status().highWatermark;
    replica.subscribe({
      onLeader: (epoch) => {
        this.leads = epoch;
      },
      onFollower: () => {
        this.leads = undefined;
      },
      onCommitted: (highWatermark) => {
        this.highWatermark = highWatermark;
        this.log.noteCommitted(highWatermark);
      },
    });
    replica.start();
  }

  #membership(): MembershipOptions {
    return {
      address: this.advertised ?? this.address,
      seeds: () => this.seeds,
      registered: () => this.registered,
      quorumId: () => this.quorumId,
      acceptsVoterRecords: () => this.acceptsVoterRecords,
      mayFound: this.mayFound,
    };
  }

  /** Kills the process. Its peers see their connections close. */
  crash(): void {
    if (this.replica === undefined) return;
    this.replica = undefined;
    this.leads = undefined;
    this.log.crash();
    this.#votes.crash();
    this.#mount();
    for (const peer of this.#quorum.nodes) {
      if (peer === this || this.#quorum.isCut(this.id, peer.id)) continue;
      this.#quorum.time.after(this.#quorum.delay(), () => peer.#onBroken(this.id));
    }
  }

  /** Kills the process and wipes its disk. It can restart once none of its earlier messages is in flight. */
  loseDisk(): void {
    this.crash();
    this.#disk = new MemoryDisk(`${this.#disk.id}'`);
    this.#wasEmptied = true;
    this.#absentUntil = instantAfter(this.#quorum.time.now(), ABSENCE_MS);
    this.#mount();
  }

  /** Kills the process and wipes its disk. It can restart at once, and joins like a new node. */
  replaceDisk(): void {
    this.loseDisk();
    this.#absentUntil = 0 as Instant;
    this.staticVoters = [];
  }

  /** Returns why this node did not append the change, if it did not. */
  changeVoters(change: VoterChange, unavailable?: readonly NodeId[]): VoterChangeProblem | undefined {
    const result = this.replica!.appendVoterChange(this.replica!.status().epoch, change, unavailable);
    return 'problem' in result ? result.problem : undefined;
  }

  append(value: number): Offset | undefined {
    if (this.leads === undefined) return undefined;
    const batch = Buffer.alloc(4);
    batch.writeInt32LE(value);
    return this.replica?.append(this.leads, batch);
  }

  takeSnapshot(): void {
    const endOffset = this.highWatermark;
    if (this.replica === undefined || endOffset <= (this.log.snapshotOffset ?? 0)) return;
    const bytes = this.log.snapshotBytes(endOffset);
    this.replica.writeSnapshot({ endOffset, epoch: this.log.epochBefore(endOffset) }, [bytes], () => {});
  }

  get directoryId(): Uuid {
    return this.#disk.id;
  }

  get key(): VoterKey {
    return { id: this.id, directoryId: this.directoryId };
  }

  get recordedVoters(): VoterSet | undefined {
    return this.log.voterHistory.latest?.voters;
  }

  get isRunning(): boolean {
    return this.replica !== undefined;
  }

  get vote(): QuorumVote | undefined {
    return this.#disk.vote;
  }

  get hasForgotten(): boolean {
    return this.#wasEmptied && !this.hasCaughtUp;
  }

  get hasCaughtUp(): boolean {
    return this.vote?.hasCaughtUp === true;
  }

  #mount(): void {
    this.log = new MemoryRaftLog(this.#disk, this.#quorum.time, this.#quorum.random);
    this.#votes = new MemoryVoteStore(this.#disk, this.#quorum.time, this.#quorum.random);
  }

  /** Pauses the process. Afterwards its timers fire before it reads what its peers sent. */
  pause(ms: number): void {
    this.#pausedUntil = instantAfter(this.#quorum.time.now(), ms);
  }

  #awake(replica: QuorumReplica, callback: () => void): void {
    const { time } = this.#quorum;
    if (this.replica !== replica) return;
    if (time.now() < this.#pausedUntil) time.at(this.#pausedUntil, () => this.#awake(replica, callback));
    else callback();
  }

  #transport(): RaftTransport {
    const quorum = this.#quorum;
    const { time } = quorum;
    const incarnation = this.incarnation;
    return {
      send: (to, request, done, address = `host-${to}`) => {
        let isDone = false;
        const finish = (response: RaftResponse | undefined) => {
          if (isDone) return;
          if (time.now() < this.#pausedUntil) {
            time.at(instantAfter(this.#pausedUntil, 1), () => finish(response));
            return;
          }
          isDone = true;
          deadline.cancel();
          if (this.incarnation === incarnation && this.replica !== undefined) done(response);
        };
        const deadline = time.after(CALL_TIMEOUT_MS, () => finish(undefined));
        time.after(quorum.delay(), () => {
          const peer = quorum.nodes.find((node) => node.address === address);
          if (peer === undefined) finish(undefined);
          else if (!quorum.isCut(this.id, peer.id)) peer.#receive(this.id, request, finish);
        });
      },
      onBroken: (listener) => {
        this.#onBroken = (node) => {
          if (this.incarnation === incarnation && this.replica !== undefined) listener(node);
        };
      },
    };
  }

  #receive(from: NodeId, request: RaftRequest, finish: (response: RaftResponse | undefined) => void): void {
    const quorum = this.#quorum;
    if (quorum.time.now() < this.#pausedUntil) {
      quorum.time.at(instantAfter(this.#pausedUntil, 1), () => this.#receive(from, request, finish));
      return;
    }
    const respond = (response: RaftResponse | undefined) => {
      quorum.time.after(quorum.delay(), () => {
        if (!quorum.isCut(this.id, from)) finish(response);
      });
    };
    if (this.replica === undefined) {
      respond(undefined);
      return;
    }
    this.replica.handle(request, (response) => {
      if (!isVoteDurable(this.#disk.vote, request, response))
        throw new Error(`R2: ${this.id} forgot to store its vote`);
      respond(response);
    });
  }
}
