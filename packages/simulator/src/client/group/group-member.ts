import { type Clock, Errors, type Instant, type Timers } from '@moldau/core';
import type { GroupHistory } from '../../history/group-history.ts';
import { ClassicMembership } from './classic-membership.ts';
import { ConsumerMembership } from './consumer-membership.ts';
import { CoordinatorLink, type LinkPorts } from './coordinator-link.ts';
import type { Membership, Share } from './membership.ts';

export interface MemberPorts extends LinkPorts {
  readonly clock: Clock;
  readonly timers: Timers;
}

export interface GroupMemberOptions {
  readonly name: string;
  readonly group: string;
  readonly protocol: 'classic' | 'consumer';
  readonly brokers: readonly string[];
  readonly topic: { readonly name: string; readonly partitions: number };
  readonly history: GroupHistory;
  /** Between two commits. */
  readonly stepMs?: number;
  /** One of so many steps ends a membership: in good order, or without a word. */
  readonly leavesEvery?: number;
  /** As Kafka's consumers it keeps its partitions while it looks for the next coordinator. Else it joins again. */
  readonly outlastsCoordinators?: boolean;
}

export interface AcceptedCommit {
  readonly sent: Instant;
  readonly acknowledged: Instant;
}

const STEP_MS = 800;
const PAUSE_MS = 200;
const AWAY_MS = 3_000;
const LEAVES_EVERY = 20;
const NEWEST_WITH_NAMES = 9;
const NONE: Share = { generation: -1, partitions: [] };

/** A consumer that counts up an offset for each partition it has, and sometimes leaves or dies. */
export class GroupMember {
  readonly #ports: MemberPorts;
  readonly #options: GroupMemberOptions;
  readonly #link: CoordinatorLink;
  readonly #membership: Membership;
  #share = NONE;
  #isSettling = false;
  #isStopped = false;
  #endPause = () => {};
  #lastCommit: AcceptedCommit | undefined;

  constructor(ports: MemberPorts, options: GroupMemberOptions) {
    this.#ports = ports;
    this.#options = options;
    const link = new CoordinatorLink(ports, options);
    this.#link = link;
    const isClassic = options.protocol === 'classic';
    this.#membership = new (isClassic ? ClassicMembership : ConsumerMembership)({ ...options, link });
    void this.#live();
  }

  /** From now on it stays, and commits no more. */
  settle(): void {
    this.#isSettling = true;
  }

  /** -1 while it is in none. */
  get generation(): number {
    return this.#share.generation;
  }
  get partitions(): readonly number[] {
    return this.#share.partitions;
  }
  get lastCommit(): AcceptedCommit | undefined {
    return this.#lastCommit;
  }

  /** Ends without a word. */
  stop(): void {
    this.#isStopped = true;
    this.#link.close();
  }

  /** Goes on at once with what it would do after its pause. */
  hurry(): void {
    this.#endPause();
  }

  async #live(): Promise<void> {
    while (!this.#isStopped) {
      const share = await this.#membership.join();
      if (share !== undefined) await this.#work(share);
      this.#share = NONE;
      await this.#wait(PAUSE_MS);
    }
  }

  /** Until it has to join again, or has enough. */
  async #work(first: Share): Promise<void> {
    const { stepMs = STEP_MS, leavesEvery = LEAVES_EVERY } = this.#options;
    let offsets = await this.#take(first);
    while (offsets !== undefined) {
      await this.#wait(stepMs);
      if (this.#isStopped) return;
      const former = this.#share;
      const share = await this.#beat(former);
      if (share === undefined) return;
      if (share.generation !== former.generation || share.partitions !== former.partitions)
        offsets = await this.#take(share);
      if (offsets === undefined) return;
      if (this.#isSettling) continue;
      for (const partition of share.partitions) offsets[partition] = (offsets[partition] ?? 0) + 1;
      if (!(await this.#commit(share, offsets))) return;
      if (this.#ports.random.integer(leavesEvery) === 0) return await this.#leave();
    }
  }

  /** Undefined when it should join again. */
  async #beat(share: Share): Promise<Share | undefined> {
    const { timers, clock } = this.#ports;
    for (;;) {
      const next = await this.#membership.beat(share);
      if (next !== undefined || !this.#options.outlastsCoordinators || !this.#link.isLost) return next;
      await new Promise<void>((resolve) => timers.at((clock.now() + PAUSE_MS) as Instant, resolve));
      if (this.#isStopped) return undefined;
    }
  }

  /** The offsets to go on from. */
  async #take(share: Share): Promise<number[] | undefined> {
    const { name, history } = this.#options;
    history.joined(name, share.generation);
    history.assigned(name, share.generation, share.partitions);
    this.#share = share;
    return await this.#fetchOffsets(share.partitions);
  }

  async #leave(): Promise<void> {
    const { random } = this.#ports;
    if (random.integer(2) === 0) await this.#membership.leave();
    this.#link.close();
    this.#membership.forget();
    this.#share = NONE;
    await this.#wait(random.integer(AWAY_MS));
  }

  async #fetchOffsets(partitions: readonly number[]): Promise<number[] | undefined> {
    const { group: groupId, topic, name, history } = this.#options;
    const floors = partitions.map((partition) => history.floor(partition));
    const topics = [{ name: topic.name, partitionIndexes: partitions }];
    const answer = await this.#link.ask('offsetFetch', { groups: [{ groupId, topics }] }, NEWEST_WITH_NAMES);
    const [group] = answer?.groups ?? [];
    if (group === undefined || !this.#link.isFine(group.errorCode)) return undefined;
    const offsets: number[] = [];
    for (const { partitionIndex, committedOffset, errorCode } of group.topics[0]?.partitions ?? []) {
      if (!this.#link.isFine(errorCode)) return undefined;
      const offset = Math.max(committedOffset, 0);
      history.fetched(name, partitionIndex, offset, floors[partitions.indexOf(partitionIndex)]!);
      offsets[partitionIndex] = offset;
    }
    return offsets;
  }

  /** False when it should join again. */
  async #commit({ generation, partitions }: Share, offsets: readonly number[]): Promise<boolean> {
    const { group: groupId, topic, name, history } = this.#options;
    const { clock } = this.#ports;
    const start = clock.now();
    const sent = partitions.map((partition) => history.commits(partition, offsets[partition]!));
    const request = {
      groupId,
      memberId: this.#membership.memberId,
      generationIdOrMemberEpoch: generation,
      topics: [
        {
          name: topic.name,
          partitions: partitions.map((partitionIndex) => ({
            partitionIndex,
            committedOffset: offsets[partitionIndex]!,
            committedMetadata: null,
          })),
        },
      ],
    };
    const answer = await this.#link.ask('offsetCommit', request, NEWEST_WITH_NAMES);
    const results = answer?.topics[0]?.partitions ?? [];
    let mayGoOn = partitions.length === 0 || answer !== undefined;
    for (const [i, partition] of partitions.entries()) {
      const error = results[i]?.errorCode;
      if (error === Errors.NONE) {
        history.committed(name, generation, partition, offsets[partition]!, sent[i]!);
        this.#lastCommit = { sent: start, acknowledged: clock.now() };
      } else {
        // Also after an error of the coordinator the offset may count.
        history.unanswered(generation, partition, offsets[partition]!);
      }
      if (error !== undefined && !this.#link.isFine(error)) mayGoOn = false;
    }
    return mayGoOn;
  }

  #wait(ms: number): Promise<void> {
    const { timers, clock } = this.#ports;
    return new Promise((resolve) => {
      const timer = timers.at((clock.now() + ms) as Instant, resolve);
      this.#endPause = () => {
        timer.cancel();
        resolve();
      };
    });
  }
}
