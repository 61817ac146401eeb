import { type Instant, type LeaderEpoch, type Logger, type NodeId, type Offset, ZERO_UUID } from '@moldau/core';
import type { RaftRequest, RaftResponse } from '../messages.ts';
import { QuorumReplica } from '../quorum-replica.ts';
import { brokenQuorumRule, isVoteDurable, type NodePicture, QuorumHistory } from '../quorum-rules.ts';
import type { RaftTransport } from '../raft-transport.ts';
import type { QuorumVote } from '../vote-store.ts';
import { MemoryDisk, MemoryVoteStore } from './memory-disk.ts';
import { MemoryRaftLog } from './memory-raft-log.ts';
import { SeededRandom, VirtualTime } from './virtual-time.ts';

const silent: Logger = { debug() {}, info() {}, warn() {}, error() {}, child: () => silent };

/** After this time a call has failed, whatever became of it. */
const CALL_TIMEOUT_MS = 2_000;

/** Longer than any call, candidate or leader lives that still counts on a voter whose disk was emptied. */
export const ABSENCE_MS = 5_000;

/** A quorum on virtual time, an unreliable network and forgetful disks; every event is followed by all the rules. */
export class TrialQuorum {
  readonly time = new VirtualTime();
  readonly random: SeededRandom;
  readonly nodes: TrialNode[];
  readonly voters: readonly NodeId[];
  readonly #history = new QuorumHistory();
  /** Pairs that cannot talk, as `from>to`. */
  readonly #cut = new Set<string>();
  events = 0;
  readonly #isCalm: boolean;

  /** `calm`: no message takes long enough to see another world. */
  constructor(options: { seed?: number; voters: number; observers?: number; calm?: boolean }) {
    this.#isCalm = options.calm ?? false;
    this.random = new SeededRandom(options.seed ?? 0);
    const ids = Array.from({ length: options.voters + (options.observers ?? 0) }, (_, id) => id as NodeId);
    this.voters = ids.slice(0, options.voters);
    this.nodes = ids.map((id) => new TrialNode(this, id));
  }

  start(): void {
    for (const node of this.nodes) node.start();
  }

  get committedOffset(): Offset {
    return this.#history.committedOffset;
  }

  /** The leader that the most recent epoch has, if it is up. */
  get leader(): TrialNode | undefined {
    return this.nodes
      .filter((node) => node.leads !== undefined)
      .sort((a, b) => b.leads! - a.leads!)
      .at(0);
  }

  /** Lets time pass until the condition holds; throws when it does not within `ms`, or when a rule is broken. */
  until(condition: () => boolean, ms: number, what = String(condition)): void {
    const end = (this.time.now() + ms) as Instant;
    while (!condition()) {
      if (!this.time.step(end)) throw new Error(`not within ${ms} ms: ${what}`);
      this.check();
    }
  }

  run(ms: number): void {
    const end = (this.time.now() + ms) as Instant;
    while (this.time.step(end)) this.check();
  }

  check(): void {
    this.events++;
    const broken = brokenQuorumRule(this.#history, this.nodes);
    if (broken !== undefined) throw new Error(`${broken} (at ${this.time.now().toFixed(3)} ms)`);
  }

  /** One voter at a time may forget everything, while a majority has caught up and keeps its disks. */
  canLoseDisk(node: TrialNode): boolean {
    const others = this.nodes.filter((other) => other.isVoter && other !== node);
    const intact = others.filter(({ hasCaughtUp }) => hasCaughtUp).length;
    return node.isVoter && intact * 2 > this.voters.length && !others.some(({ hasForgotten }) => hasForgotten);
  }

  cut(from: TrialNode, to: TrialNode): void {
    this.#cut.add(`${from.id}>${to.id}`);
  }

  isolate(node: TrialNode): void {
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

  /** Mostly a fraction of a millisecond, now and then so long that the world has changed. */
  delay(): number {
    return !this.#isCalm && this.random.oneIn(200) ? this.random.next() * 3_000 : 0.1 + this.random.next() * 2;
  }
}

export class TrialNode implements NodePicture {
  readonly id: NodeId;
  readonly isVoter: boolean;
  readonly #quorum: TrialQuorum;
  #disk: MemoryDisk;
  #wasEmptied = false;
  /** Nobody can start it before. */
  #absentUntil = 0 as Instant;
  incarnation = 0;
  #votes: MemoryVoteStore;
  #pausedUntil = 0 as Instant;
  #onBroken: (node: NodeId) => void = () => {};
  log: MemoryRaftLog;
  replica: QuorumReplica | undefined;
  leads: LeaderEpoch | undefined;
  highWatermark = 0 as Offset;
  readonly warnings: string[] = [];

  /** Applies from its next start. */
  fetchTimeoutMs = 1_000;

  constructor(quorum: TrialQuorum, id: NodeId) {
    this.#quorum = quorum;
    this.id = id;
    this.isVoter = quorum.voters.includes(id);
    this.#disk = new MemoryDisk(`disk-${id}`);
    this.log = new MemoryRaftLog(this.#disk, quorum.time, quorum.random);
    this.#votes = new MemoryVoteStore(this.#disk, quorum.time, quorum.random);
  }

  start(): void {
    const { time, random, voters } = this.#quorum;
    if (time.now() < this.#absentUntil) return;
    this.incarnation++;
    const replica: QuorumReplica = new QuorumReplica(
      {
        nodeId: this.id,
        directoryId: this.#disk.id,
        clusterId: ZERO_UUID,
        voters: voters.map((id) => ({ id })),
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
        logger: { ...silent, warn: (message) => this.warnings.push(message) },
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

  /** The process dies in the middle of everything; its peers see their connections close. */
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

  /** Dies and loses all it had; comes back when nothing that it said before is under way any more. */
  loseDisk(): void {
    this.crash();
    this.#disk = new MemoryDisk(`${this.#disk.id}'`);
    this.#wasEmptied = true;
    this.#absentUntil = (this.#quorum.time.now() + ABSENCE_MS) as Instant;
    this.#mount();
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
    const bytes = Buffer.alloc(16);
    bytes.writeInt32LE(this.log.digest(endOffset));
    this.replica.writeSnapshot({ endOffset, epoch: this.log.epochBefore(endOffset) }, [bytes], () => {});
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

  /** The process stands still; afterwards its timers run before it reads what peers sent. */
  pause(ms: number): void {
    this.#pausedUntil = (this.#quorum.time.now() + ms) as Instant;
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
      send: (to, request, done) => {
        let isDone = false;
        const finish = (response: RaftResponse | undefined) => {
          if (isDone) return;
          if (time.now() < this.#pausedUntil) {
            time.at((this.#pausedUntil + 1) as Instant, () => finish(response));
            return;
          }
          isDone = true;
          deadline.cancel();
          if (this.incarnation === incarnation && this.replica !== undefined) done(response);
        };
        const deadline = time.after(CALL_TIMEOUT_MS, () => finish(undefined));
        time.after(quorum.delay(), () => {
          if (!quorum.isCut(this.id, to)) quorum.nodes[to]!.#receive(this.id, request, finish);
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
      quorum.time.at((this.#pausedUntil + 1) as Instant, () => this.#receive(from, request, finish));
      return;
    }
    const answer = (response: RaftResponse | undefined) => {
      quorum.time.after(quorum.delay(), () => {
        if (!quorum.isCut(this.id, from)) finish(response);
      });
    };
    if (this.replica === undefined) {
      answer(undefined);
      return;
    }
    this.replica.handle(request, (response) => {
      if (!isVoteDurable(this.#disk.vote, request, response))
        throw new Error(`R2: ${this.id} forgot to store its vote`);
      answer(response);
    });
  }
}
