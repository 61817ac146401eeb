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
import { JUDGED_TOPIC } from '../client/judged-topic.ts';
import type { ClusterMember } from '../cluster/cluster-member.ts';
import type { ClusterWorld } from '../cluster/cluster-world.ts';
import type { FaultName } from '../faults/fault.ts';
import type { FaultPlan } from '../faults/fault-plan.ts';
import type { SeedResult } from '../run/seed-result.ts';

const FRAME_MS = 100;
/** They hit no node in particular. */
const AIMLESS: readonly FaultName[] = [
  ...(['power cut of all', 'rolling restart', 'ring'] as const),
  ...(['controllers cut off', 'controllers apart', 'brokers apart'] as const),
];
/** Their end is nothing that happens: they are over at once, or by themselves. */
const ENDLESS: readonly FaultName[] = [
  ...(['pause', 'clock jump', 'connection reset', 'orderly restart'] as const),
  ...(['slow disk', 'disk lost', 'flipped bit'] as const),
];

/**
 * Films the topic that a run is judged by. It looks between events and adds none, draws no chance and reads no log, so the seed
 * goes as it does unfilmed.
 */
export class FilmRecorder {
  /** By partition. */
  readonly #frames: GlassFrame[][] = [];
  readonly #decisions: Decision[] = [];
  readonly #faults: Mark[] = [];
  #world: ClusterWorld | undefined;

  readonly begin = (world: ClusterWorld, plan: FaultPlan | undefined): void => {
    this.#world = world;
    const { scheduler } = world;
    const judge = scheduler.afterEvent;
    let due = 0;
    scheduler.afterEvent = (life) => {
      judge?.(life);
      if (scheduler.now < due) return;
      due = (Math.floor(scheduler.now / FRAME_MS) + 1) * FRAME_MS;
      this.#look(world);
    };
    // Clocks of controllers jump.
    world.watch.followDecisions((batch) => {
      for (const each of decisionsIn(batch)) this.#decisions.push({ ...each, time: Math.round(scheduler.now) });
    });
    if (plan === undefined) return;
    plan.listener = (name, target, isOver) => {
      if (isOver && ENDLESS.includes(name)) return;
      const text = `${isOver ? 'end of ' : ''}${name}${AIMLESS.includes(name) ? '' : ` at ${target.name.replace('-', ' ')}`}`;
      this.#faults.push({ time: Math.round(scheduler.now), source: 'fault', text });
    };
  };

  /** After the run, however it ended. */
  film({ seed, outcome, problem }: Pick<SeedResult, 'seed' | 'outcome' | 'problem'>): Recording {
    const world = this.#world!;
    this.#look(world);
    const time = Math.round(world.scheduler.now);
    const end: Mark = {
      time,
      source: 'seen',
      text: `the run ends ${outcome}${problem && `: ${problem.split('\n')[0]}`}`,
    };
    const newestFirst = this.#decisions.toReversed();
    const reels = this.#frames.map((frames, partition) => {
      const present = world.watch.image.topicNamed(JUDGED_TOPIC)?.partitions[partition];
      const decided = partitionStory(newestFirst, JUDGED_TOPIC, present)
        .reverse()
        .map(({ time, text }): Mark => ({ time, source: 'decision', text }));
      const marks = [...this.#faults, ...decided, end].sort((a, b) => a.time - b.time);
      return { topic: JUDGED_TOPIC, partition, frames, marks };
    });
    return { format: RECORDING_FORMAT, title: `seed ${seed}`, reels };
  }

  #look({ scheduler, members, voters, watch: { image } }: ClusterWorld): void {
    const topic = image.topicNamed(JUDGED_TOPIC);
    const voting = members.slice(0, voters.length).map(({ id }): number => id);
    for (let partition = 0; partition < (topic?.partitions.length ?? 1); partition++) {
      this.#frames[partition] ??= [];
      const frames = this.#frames[partition]!;
      const agreed = agreedOn(image, JUDGED_TOPIC, partition);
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
  if (!running?.life.alive) return 'gone';
  return running.life.heldUntil > now ? 'silent' : 'heard';
}
