import {
  agreedOn,
  type Decision,
  decisionsIn,
  type GlassFrame,
  type Mark,
  type NodeFrame,
  nodeFrame,
  nodesInFrame,
  partitionStory,
  RECORDING_FORMAT,
  type Recording,
} from '@moldau/console';
import { watchedState } from '@moldau/server';
import { CHECKED_TOPIC } from '../client/checked-topic.ts';
import type { ClusterMember } from '../cluster/cluster-member.ts';
import type { ClusterWorld } from '../cluster/cluster-world.ts';
import type { FaultName } from '../faults/fault.ts';
import type { FaultPlan } from '../faults/fault-plan.ts';
import type { SeedResult } from '../run/seed-result.ts';

const FRAME_MS = 100;
/** These faults target no particular node. */
const UNTARGETED: readonly FaultName[] = [
  ...(['power cut of all', 'rolling restart', 'ring'] as const),
  ...(['controllers cut off', 'controllers apart', 'brokers apart'] as const),
  ...(['producer burst', 'slow readers', 'half requests'] as const),
];
/** These faults have no end event, because they are instantaneous or end by themselves. */
const WITHOUT_END_EVENT: readonly FaultName[] = [
  ...(['pause', 'clock jump', 'connection reset', 'orderly restart'] as const),
  ...(['slow disk', 'disk lost', 'flipped bit'] as const),
  ...(['throttled disk', 'throttled links', 'long disk hang', 'directory hang'] as const),
];

/**
 * Records the replicas of the main test topic for Glass, the console page that animates replication. It schedules no
 * event, draws no random number and reads no log, so recording does not change the run.
 */
export class RunRecorder {
  /** For each partition, snapshots of its state at intervals of FRAME_MS. */
  readonly #frames: GlassFrame[][] = [];
  readonly #decisions: Decision[] = [];
  readonly #faults: Mark[] = [];
  #world: ClusterWorld | undefined;

  readonly begin = (world: ClusterWorld, plan: FaultPlan | undefined): void => {
    this.#world = world;
    const { scheduler } = world;
    const runChecks = scheduler.afterEvent;
    let due = 0;
    scheduler.afterEvent = (incarnation) => {
      runChecks?.(incarnation);
      if (scheduler.now < due) return;
      due = (Math.floor(scheduler.now / FRAME_MS) + 1) * FRAME_MS;
      this.#captureFrames(world);
    };
    // Simulated time replaces the record timestamps, because the clocks of controllers jump.
    world.monitor.followMetadataBatches((batch) => {
      for (const each of decisionsIn(batch)) this.#decisions.push({ ...each, time: Math.round(scheduler.now) });
    });
    if (plan === undefined) return;
    plan.listener = (name, target, isOver) => {
      if (isOver && WITHOUT_END_EVENT.includes(name)) return;
      const text = `${isOver ? 'end of ' : ''}${name}${UNTARGETED.includes(name) ? '' : ` at ${target.name.replace('-', ' ')}`}`;
      this.#faults.push({ time: Math.round(scheduler.now), source: 'fault', text });
    };
  };

  /** Returns the recording. Call it after the run, whatever its outcome. */
  finish({ seed, outcome, problem }: Pick<SeedResult, 'seed' | 'outcome' | 'problem'>): Recording {
    const world = this.#world!;
    this.#captureFrames(world);
    const time = Math.round(world.scheduler.now);
    const end: Mark = {
      time,
      source: 'seen',
      text: `the run ends ${outcome}${problem && `: ${problem.split('\n')[0]}`}`,
    };
    const newestFirst = this.#decisions.toReversed();
    const reels = this.#frames.map((frames, partition) => {
      const present = world.monitor.image.topicNamed(CHECKED_TOPIC)?.partitions[partition];
      const decided = partitionStory(newestFirst, CHECKED_TOPIC, present)
        .reverse()
        .map(({ time, text }): Mark => ({ time, source: 'decision', text }));
      const marks = [...this.#faults, ...decided, end].sort((a, b) => a.time - b.time);
      return { topic: CHECKED_TOPIC, partition, frames, marks };
    });
    return { format: RECORDING_FORMAT, title: `seed ${seed}`, reels };
  }

  #captureFrames({ scheduler, members, voters, monitor: { image } }: ClusterWorld): void {
    const topic = image.topicNamed(CHECKED_TOPIC);
    const voting = members.slice(0, voters.length).map(({ id }): number => id);
    for (let partition = 0; partition < (topic?.partitions.length ?? 1); partition++) {
      this.#frames[partition] ??= [];
      const frames = this.#frames[partition]!;
      const agreed = agreedOn(image, CHECKED_TOPIC, partition);
      const nodes = nodesInFrame(agreed, voting).map((id): NodeFrame => {
        const member = members[id - 1]!;
        const node = { id, state: stateOf(member, scheduler.now), votes: voting.includes(id) };
        const last = frames.at(-1)?.nodes.find((each) => each.id === id);
        if (node.state !== 'heard') return { replica: null, member: null, ...last, ...node };
        return nodeFrame(node, watchedState(member.running!.node, topic ? [{ topicId: topic.id, partition }] : []));
      });
      frames.push({ time: Math.round(scheduler.now), agreed, nodes });
    }
  }
}

function stateOf({ running }: ClusterMember, now: number): NodeFrame['state'] {
  if (!running?.incarnation.alive) return 'gone';
  return running.incarnation.heldUntil > now ? 'silent' : 'heard';
}
