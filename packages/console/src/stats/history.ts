import type { Cut } from '../shapes/faults.ts';
import type { GlassFrame, Mark, NodeFrame, ReplicaFrame } from '../shapes/glass.ts';
import { type Range, truncation } from './log-rows.ts';

/** How long a truncation stays visible in its row. */
const TRUNCATION_MS = 1000;
const STATE_WORDS = { heard: 'responds again', silent: 'silent', gone: 'gone' } as const;

/** A frame, together with the network cuts and truncations known at its time. */
export interface Moment extends GlassFrame {
  readonly cuts: readonly Cut[];
  /** The truncations of the last second. */
  readonly truncations: readonly (Range & { readonly node: number; readonly time: number })[];
}

/** A period in which a node kept the same role for the partition. It lasts until the next phase starts. */
export interface Phase {
  readonly time: number;
  readonly part: 'leads' | 'believes-it-leads' | 'in-sync' | 'out-of-sync' | 'no-replica' | 'silent' | 'gone';
  /** The leader epoch in which the node considers itself the leader. */
  readonly epoch?: number;
}

/** The timeline of one partition on the replication page: its sampled states (frames) and its events (marks). */
export class History {
  /** Moments, marks and each node's phases are sorted by time. */
  readonly moments: Moment[] = [];
  readonly marks: Mark[] = [];
  readonly phases = new Map<number, Phase[]>();
  readonly #keptMs: number;
  /** The last replica state of each node. It is kept while the node reports none. */
  readonly #replicas = new Map<number, ReplicaFrame>();

  /** Anything more than `keptMs` older than the newest frame is discarded. */
  constructor(keptMs = Number.POSITIVE_INFINITY) {
    this.#keptMs = keptMs;
  }

  add(frame: GlassFrame, cuts: readonly Cut[] = []): void {
    const last = this.moments.at(-1);
    const time = Math.max(frame.time, last?.time ?? 0); // frames may come from nodes whose clocks differ
    const truncations = (last?.truncations ?? []).filter((each) => time - each.time < TRUNCATION_MS);
    if (frame.agreed === null) this.#replicas.clear();
    const nodes = frame.nodes.map((reported) => {
      const previous = last?.nodes.find(({ id }) => id === reported.id);
      const node = carriedOver(previous, reported);
      const { id, state } = node;
      if (
        previous !== undefined &&
        ![state, 'awaited'].includes(previous.state) &&
        state !== 'awaited' &&
        state !== 'older'
      )
        this.mark({ time, source: 'seen', text: `node ${id} ${STATE_WORDS[state]}` });
      const gone = this.#truncation(node, frame, time);
      if (gone !== undefined) truncations.push({ ...gone, node: id, time });
      return node;
    });
    const moment = { time, agreed: frame.agreed, nodes, cuts, truncations };
    this.moments.push(moment);
    this.#notePhases(moment);
    this.#forget(time - this.#keptMs);
  }

  /** Adds a mark unless it is a duplicate or too old. */
  mark(mark: Mark): void {
    if (mark.time < (this.moments.at(-1)?.time ?? 0) - this.#keptMs) return;
    if (this.marks.some(({ time, text }) => time === mark.time && text === mark.text)) return;
    this.marks.splice(this.marks.findLastIndex(({ time }) => time <= mark.time) + 1, 0, mark);
  }

  /** Returns the last moment at or before `time`, or the first moment if there is none. */
  at(time: number): Moment | undefined {
    return this.moments.findLast((moment) => moment.time <= time) ?? this.moments[0];
  }

  /** Returns the time of the moment before or after the one shown at `time`. */
  step(time: number, by: -1 | 1): number {
    const shown = this.at(time)?.time ?? time;
    const { moments } = this;
    return (
      (by < 0 ? moments.findLast((each) => each.time < shown) : moments.find((each) => each.time > shown))?.time ??
      shown
    );
  }

  #truncation({ id, replica }: NodeFrame, { agreed }: GlassFrame, time: number): Range | undefined {
    const before = this.#replicas.get(id);
    if (!agreed?.replicas.includes(id)) return void this.#replicas.delete(id);
    if (replica === null) return undefined;
    this.#replicas.set(id, replica);
    const gone = before && truncation(before, replica);
    if (gone === undefined) return undefined;
    const offsets = gone.to - gone.from === 1 ? `offset ${gone.from}` : `offsets ${gone.from} to ${gone.to - 1}`;
    this.mark({ time, source: 'seen', text: `node ${id} truncates ${offsets}` });
    return gone;
  }

  #notePhases({ time, agreed, nodes }: Moment): void {
    for (const id of new Set([...this.phases.keys(), ...nodes.map(({ id }) => id)])) {
      const phases = this.phases.get(id) ?? [];
      const phase = {
        time,
        ...partOf(
          nodes.find((node) => node.id === id),
          agreed,
        ),
      };
      const last = phases.at(-1);
      if (last?.part !== phase.part || last.epoch !== phase.epoch) phases.push(phase);
      this.phases.set(id, phases);
    }
  }

  #forget(before: number): void {
    while (this.moments[0]!.time < before) this.moments.shift();
    while (this.marks.length > 0 && this.marks[0]!.time < before) this.marks.shift();
    for (const phases of this.phases.values()) while (phases.length > 1 && phases[1]!.time < before) phases.shift();
  }
}

/**
 * Keeps an unresponsive node's last known state. When another node takes over serving the page, it has no state for the
 * nodes that it cannot reach.
 */
function carriedOver(previous: NodeFrame | undefined, node: NodeFrame): NodeFrame {
  if (previous === undefined || node.state === 'heard' || node.state === 'older') return node;
  const state = node.state === 'awaited' ? previous.state : node.state;
  return { ...node, state, replica: node.replica ?? previous.replica, member: node.member ?? previous.member };
}

function partOf(node: NodeFrame | undefined, agreed: GlassFrame['agreed']): Omit<Phase, 'time'> {
  if (node?.state === 'gone' || node?.state === 'silent') return { part: node.state };
  if (node === undefined || !agreed?.replicas.includes(node.id)) return { part: 'no-replica' };
  const { role, leaderEpoch: epoch = 0 } = node.replica ?? {};
  if (role === 'leader') return { part: epoch < agreed.leaderEpoch ? 'believes-it-leads' : 'leads', epoch };
  if (node.replica === null && agreed.leader === node.id) return { part: 'leads', epoch: agreed.leaderEpoch };
  return { part: agreed.isr.includes(node.id) ? 'in-sync' : 'out-of-sync' };
}
