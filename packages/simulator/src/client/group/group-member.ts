import { type Clock, Errors, type Instant, runAfter, sleep, type Timers } from '@moldau/core';
import type { GroupHistory } from '../../history/group-history.ts';
import { ClassicMembership } from './classic-membership.ts';
import { ConsumerMembership } from './consumer-membership.ts';
import { CoordinatorLink, type LinkPorts } from './coordinator-link.ts';
import type { Assignment, Membership } from './membership.ts';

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
  /** The time between two commits. */
  readonly stepMs?: number;
  /** The member leaves after one in this many commits on average, either with a request or by disconnecting. */
  readonly leavesEvery?: number;
  /**
   * Whether the member keeps its partitions while it looks for a new coordinator, as Kafka's consumers do. Otherwise it
   * rejoins.
   */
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
const LAST_VERSION_WITH_TOPIC_NAMES = 9;
const NONE: Assignment = { generation: -1, partitions: [] };

/** A group member that commits an increasing offset for each assigned partition, and sometimes leaves the group. */
export class GroupMember {
  readonly #ports: MemberPorts;
  readonly #options: GroupMemberOptions;
  readonly #link: CoordinatorLink;
  readonly #membership: Membership;
  #assignment = NONE;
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
    void this.#run();
  }

  /** Makes the member stay in the group and stop committing. */
  settle(): void {
    this.#isSettling = true;
  }

  /** The generation or member epoch, or -1 outside the group. */
  get generation(): number {
    return this.#assignment.generation;
  }
  get partitions(): readonly number[] {
    return this.#assignment.partitions;
  }
  get lastCommit(): AcceptedCommit | undefined {
    return this.#lastCommit;
  }

  /** Stops without leaving the group. */
  stop(): void {
    this.#isStopped = true;
    this.#link.close();
  }

  /** Ends the current pause immediately. */
  hurry(): void {
    this.#endPause();
  }

  async #run(): Promise<void> {
    while (!this.#isStopped) {
      const assignment = await this.#membership.join();
      if (assignment !== undefined) await this.#work(assignment);
      this.#assignment = NONE;
      await this.#wait(PAUSE_MS);
    }
  }

  /** Runs until the member must rejoin or decides to leave. */
  async #work(first: Assignment): Promise<void> {
    const { stepMs = STEP_MS, leavesEvery = LEAVES_EVERY } = this.#options;
    let offsets = await this.#applyAssignment(first);
    while (offsets !== undefined) {
      await this.#wait(stepMs);
      if (this.#isStopped) return;
      const previous = this.#assignment;
      const assignment = await this.#heartbeat(previous);
      if (assignment === undefined) return;
      if (assignment.generation !== previous.generation || assignment.partitions !== previous.partitions)
        offsets = await this.#applyAssignment(assignment);
      if (offsets === undefined) return;
      if (this.#isSettling) continue;
      for (const partition of assignment.partitions) offsets[partition] = (offsets[partition] ?? 0) + 1;
      if (!(await this.#commit(assignment, offsets))) return;
      if (this.#ports.random.integer(leavesEvery) === 0) return await this.#leave();
    }
  }

  /** Resolves to undefined if the member must rejoin. */
  async #heartbeat(assignment: Assignment): Promise<Assignment | undefined> {
    for (;;) {
      const next = await this.#membership.heartbeat(assignment);
      if (next !== undefined || !this.#options.outlastsCoordinators || !this.#link.isLost) return next;
      await sleep(this.#ports, PAUSE_MS);
      if (this.#isStopped) return undefined;
    }
  }

  /** Records the new assignment and resolves to its committed offsets. */
  async #applyAssignment(assignment: Assignment): Promise<number[] | undefined> {
    const { name, history } = this.#options;
    history.joined(name, assignment.generation);
    history.assigned(name, assignment.generation, assignment.partitions);
    this.#assignment = assignment;
    return await this.#fetchOffsets(assignment.partitions);
  }

  async #leave(): Promise<void> {
    const { random } = this.#ports;
    if (random.integer(2) === 0) await this.#membership.leave();
    this.#link.close();
    this.#membership.forget();
    this.#assignment = NONE;
    await this.#wait(random.integer(AWAY_MS));
  }

  async #fetchOffsets(partitions: readonly number[]): Promise<number[] | undefined> {
    const { group: groupId, topic, name, history } = this.#options;
    const floors = partitions.map((partition) => history.floor(partition));
    const topics = [{ name: topic.name, partitionIndexes: partitions }];
    const response = await this.#link.send(
      'offsetFetch',
      { groups: [{ groupId, topics }] },
      LAST_VERSION_WITH_TOPIC_NAMES,
    );
    const [group] = response?.groups ?? [];
    if (group === undefined || !this.#link.handleErrorCode(group.errorCode)) return undefined;
    const offsets: number[] = [];
    for (const { partitionIndex, committedOffset, errorCode } of group.topics[0]?.partitions ?? []) {
      if (!this.#link.handleErrorCode(errorCode)) return undefined;
      const offset = Math.max(committedOffset, 0);
      history.fetched(name, partitionIndex, offset, floors[partitions.indexOf(partitionIndex)]!);
      offsets[partitionIndex] = offset;
    }
    return offsets;
  }

  /** Resolves to false if the member must rejoin. */
  async #commit({ generation, partitions }: Assignment, offsets: readonly number[]): Promise<boolean> {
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
    const response = await this.#link.send('offsetCommit', request, LAST_VERSION_WITH_TOPIC_NAMES);
    const results = response?.topics[0]?.partitions ?? [];
    let mayContinue = partitions.length === 0 || response !== undefined;
    for (const [i, partition] of partitions.entries()) {
      const error = results[i]?.errorCode;
      if (error === Errors.NONE) {
        history.committed(name, generation, partition, offsets[partition]!, sent[i]!);
        this.#lastCommit = { sent: start, acknowledged: clock.now() };
      } else {
        // The commit may take effect even if the coordinator returned an error.
        history.outcomeUnknown(generation, partition, offsets[partition]!);
      }
      if (error !== undefined && !this.#link.handleErrorCode(error)) mayContinue = false;
    }
    return mayContinue;
  }

  #wait(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = runAfter(this.#ports, ms, resolve);
      this.#endPause = () => {
        timer.cancel();
        resolve();
      };
    });
  }
}
