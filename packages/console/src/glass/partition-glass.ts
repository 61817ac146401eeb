import type { Instant, Timer } from '@moldau/core';
import type { ConsoleNode } from '../console-node.ts';
import type { Decision } from '../events/decision.ts';
import { decisionLogOf } from '../events/decision-log.ts';
import { addressOf, peersOf } from '../forwarding.ts';
import type { ClusterEvent } from '../shapes/events.ts';
import type { GlassFrame } from '../shapes/glass.ts';
import { agreedOn, nodeFrame, nodesInFrame } from './compose-frame.ts';
import { FRAME_MS, NodeWatch } from './node-watch.ts';
import { concerns, partitionStory } from './partition-story.ts';

/** How far a new glass looks back: half an hour of an idle cluster. */
const PAST_OFFSETS = 4000;
const DECISIONS_MAX = 200;

/** `story`: newest first; the same array until there is news. */
export type Looker = (frame: GlassFrame, story: readonly ClusterEvent[]) => void;

/** Watches the nodes of one partition for all who look at it here, and ends with the last of them. */
export class PartitionGlass {
  readonly #node: ConsoleNode;
  readonly #topic: string;
  readonly #partition: number;
  readonly #lookers = new Set<Looker>();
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

  add(looker: Looker): void {
    this.#lookers.add(looker);
    if (this.#timer === undefined) this.#look();
  }

  /** Answers whether that was the last. */
  remove(looker: Looker): boolean {
    this.#lookers.delete(looker);
    if (this.#lookers.size > 0) return false;
    this.#timer?.cancel();
    for (const watch of this.#watches.values()) watch.close();
    return true;
  }

  #look(): void {
    const { clock, timers, image, logger } = this.#node;
    // The nodes look at full tenths of a second, and their answers are here a little later.
    const late = (clock.wall() + FRAME_MS / 4) % FRAME_MS;
    this.#timer = timers.at((clock.now() + 1.5 * FRAME_MS - late) as Instant, () => this.#look());
    const frame = this.#frame();
    for (const looker of this.#lookers) looker(frame, this.#story);
    if (this.#isReading || this.#readTo >= image.endOffset) return;
    this.#isReading = true;
    this.#readOn()
      .catch(({ message }) => logger.warn(`the glass cannot read the metadata log: ${message}`))
      .finally(() => {
        this.#isReading = false;
      });
  }

  #frame(): GlassFrame {
    const { image, voters, clock } = this.#node;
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
      const watch = this.#watches.get(id) ?? new NodeWatch({ clock, transport: peersOf(this.#node) });
      this.#watches.set(id, watch);
      const state = address === undefined ? 'gone' : watch.state({ address, partitions });
      return nodeFrame({ id, state, votes: voters.some((voter) => voter.id === id) }, watch.told);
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
