import { getOrCreate, type Instant, type Timer } from '@moldau/core';
import type { ConsoleNode } from '../console-node.ts';
import type { Decision } from '../events/decision.ts';
import { decisionLogOf } from '../events/decision-log.ts';
import { addressOf, peersOf } from '../forwarding.ts';
import type { ClusterEvent } from '../shapes/events.ts';
import type { GlassFrame } from '../shapes/glass.ts';
import { agreedOn, nodeFrame, nodesInFrame } from './compose-frame.ts';
import { FRAME_MS, NodeWatch } from './node-watch.ts';
import { concerns, partitionStory } from './partition-story.ts';

/** How far back the metadata log is read for a newly watched partition: about half an hour in an idle cluster. */
const PAST_OFFSETS = 4000;
const DECISIONS_MAX = 200;

/**
 * Receives each sample (`frame`) and the recent events (`story`), newest first. `story` is the same array until there
 * is a new event.
 */
export type GlassSubscriber = (frame: GlassFrame, story: readonly ClusterEvent[]) => void;

/** Watches the nodes of one partition for all subscribers on this node. It stops when the last one leaves. */
export class PartitionGlass {
  readonly #node: ConsoleNode;
  readonly #topic: string;
  readonly #partition: number;
  readonly #subscribers = new Set<GlassSubscriber>();
  readonly #watches = new Map<number, NodeWatch>();
  #timer: Timer | undefined;
  #decisions: readonly Decision[] = [];
  #story: readonly ClusterEvent[] = [];
  #readTo = 0;
  #isReading = false;

  constructor(node: ConsoleNode, topic: string, partition: number) {
    this.#node = node;
    this.#topic = topic;
    this.#partition = partition;
  }

  add(subscriber: GlassSubscriber): void {
    this.#subscribers.add(subscriber);
    if (this.#timer === undefined) this.#sample();
  }

  /** Returns true if that was the last subscriber. */
  remove(subscriber: GlassSubscriber): boolean {
    this.#subscribers.delete(subscriber);
    if (this.#subscribers.size > 0) return false;
    this.#timer?.cancel();
    for (const watch of this.#watches.values()) watch.close();
    return true;
  }

  #sample(): void {
    const { clock, timers, image, logger } = this.#node;
    // The nodes report at every full 100 ms of wall time. Aim for 25 ms after that, when their reports have arrived.
    const late = (clock.wall() + FRAME_MS / 4) % FRAME_MS;
    this.#timer = timers.at((clock.now() + 1.5 * FRAME_MS - late) as Instant, () => this.#sample());
    const frame = this.#frame();
    for (const subscriber of this.#subscribers) subscriber(frame, this.#story);
    if (this.#isReading || this.#readTo >= image.endOffset) return;
    this.#isReading = true;
    this.#readOn()
      .catch(({ message }) => logger.warn(`the console's Glass view cannot read the metadata log: ${message}`))
      .finally(() => {
        this.#isReading = false;
      });
  }

  #frame(): GlassFrame {
    const { image, clock } = this.#node;
    const voters = this.#node.voters();
    const agreed = agreedOn(image, this.#topic, this.#partition);
    const partitions = agreed ? [{ topicId: image.topicNamed(this.#topic)!.id, partition: this.#partition }] : [];
    const ids = nodesInFrame(
      agreed,
      voters.map(({ id }) => id),
    );
    for (const [id, watch] of this.#watches) {
      if (ids.includes(id)) continue;
      watch.close();
      this.#watches.delete(id);
    }
    const nodes = ids.map((id) => {
      const address = addressOf(this.#node, id);
      const watch = getOrCreate(this.#watches, id, () => new NodeWatch({ clock, transport: peersOf(this.#node) }));
      const state = address === undefined ? 'gone' : watch.state({ address, partitions });
      return nodeFrame({ id, state, votes: voters.some((voter) => voter.id === id) }, watch.report);
    });
    return { time: Math.round(clock.wall()), agreed, nodes };
  }

  async #readOn(): Promise<void> {
    const { image } = this.#node;
    const present = image.topicNamed(this.#topic)?.partitions[this.#partition];
    const from = this.#readTo || image.endOffset - PAST_OFFSETS;
    this.#readTo = image.endOffset;
    const isOfInterest = (each: Decision) =>
      each.offset >= from && (concerns(each, present) || !('topicId' in each || each.what === 'settings'));
    let news: Decision[] = [];
    for await (const part of decisionLogOf(this.#node).backwards(this.#readTo)) {
      news = news.concat(part.decisions.filter(isOfInterest));
      if (part.from <= from) break;
    }
    if (news.length === 0) return;
    this.#decisions = news.concat(this.#decisions).slice(0, DECISIONS_MAX);
    this.#story = partitionStory(this.#decisions, this.#topic, present);
  }
}
