import type { Cut } from '../shapes/faults.ts';
import type { GlassFrame, Mark, NodeFrame, ReplicaFrame } from '../shapes/glass.ts';
import { type Range, truncation } from './lanes.ts';

/** So long a truncation stays in its lane. */
const TRUNCATION_MS = 1000;
const STATE_WORDS = { heard: 'answers again', silent: 'silent', gone: 'gone' } as const;

/** A frame with what the page knew beside it. */
export interface Moment extends GlassFrame {
  readonly cuts: readonly Cut[];
  /** Those of the last second. */
  readonly truncations: readonly (Range & { readonly node: number; readonly time: number })[];
}

/** A time in which a node stayed the same to the partition. It lasts until the next begins. */
export interface Phase {
  readonly time: number;
  readonly part: 'leads' | 'believes-it-leads' | 'in-sync' | 'out-of-sync' | 'no-replica' | 'silent' | 'gone';
  /** In which it believes to lead. */
  readonly epoch?: number;
}

/** What the glass has seen of one partition. */
export class History {
  /** All three in the order of their times. */
  readonly moments: Moment[] = [];
  readonly marks: Mark[] = [];
  readonly phases = new Map<number, Phase[]>();
  readonly #keptMs: number;
  /** By node, also over a time in which it told of none. */
  readonly #replicas = new Map<number, ReplicaFrame>();

  /** It forgets what is more than `keptMs` older than its newest frame. */
  constructor(keptMs = Number.POSITIVE_INFINITY) {
    this.#keptMs = keptMs;
  }

  add(frame: GlassFrame, cuts: readonly Cut[] = []): void {
    const last = this.moments.at(-1);
    const time = Math.max(frame.time, last?.time ?? 0); // another node tells by another clock
    const truncations = (last?.truncations ?? []).filter((each) => time - each.time < TRUNCATION_MS);
    if (frame.agreed === null) this.#replicas.clear();
    const nodes = frame.nodes.map((told) => {
      const former = last?.nodes.find(({ id }) => id === told.id);
      const node = carriedOver(former, told);
      const { id, state } = node;
      if (
        former !== undefined &&
        ![state, 'awaited'].includes(former.state) &&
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

  /** One that is known already is not taken again. */
  mark(mark: Mark): void {
    if (mark.time < (this.moments.at(-1)?.time ?? 0) - this.#keptMs) return;
    if (this.marks.some(({ time, text }) => time === mark.time && text === mark.text)) return;
    this.marks.splice(this.marks.findLastIndex(({ time }) => time <= mark.time) + 1, 0, mark);
  }

  /** The last moment up to that time, or the first of all. */
  at(time: number): Moment | undefined {
    return this.moments.findLast((moment) => moment.time <= time) ?? this.moments[0];
  }

  /** The time of the moment before or behind the one that is shown at `time`. */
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

/** A node that begins to serve the page knows nothing yet of the others, and nothing at all of those that are gone. */
function carriedOver(former: NodeFrame | undefined, node: NodeFrame): NodeFrame {
  if (former === undefined || node.state === 'heard' || node.state === 'older') return node;
  const state = node.state === 'awaited' ? former.state : node.state;
  return { ...node, state, replica: node.replica ?? former.replica, member: node.member ?? former.member };
}

function partOf(node: NodeFrame | undefined, agreed: GlassFrame['agreed']): Omit<Phase, 'time'> {
  if (node?.state === 'gone' || node?.state === 'silent') return { part: node.state };
  if (node === undefined || !agreed?.replicas.includes(node.id)) return { part: 'no-replica' };
  const { role, leaderEpoch: epoch = 0 } = node.replica ?? {};
  if (role === 'leader') return { part: epoch < agreed.leaderEpoch ? 'believes-it-leads' : 'leads', epoch };
  if (node.replica === null && agreed.leader === node.id) return { part: 'leads', epoch: agreed.leaderEpoch };
  return { part: agreed.isr.includes(node.id) ? 'in-sync' : 'out-of-sync' };
}
