import type { GroupRecord } from '@moldau/kafka-protocol';

type Change = NonNullable<GroupRecord<'ShareUpdate'>['value']>;

/** Kafka's codes of the record states. */
const STATES = ['available', 'acquired', 'finished', 'archiving'] as const;

export type StoredState = (typeof STATES)[number] | 'new';

export interface Transition {
  readonly offset: number;
  readonly from: StoredState;
  readonly to: StoredState;
}

/** The committed state of one share-partition. It is replayed offset by offset, without the coordinator's code. */
export class StoredProgress {
  #endOffset = 0;
  #unfinished = new Map<number, StoredState>();

  get startOffset(): number {
    return this.#unfinished.keys().reduce((first, offset) => Math.min(first, offset), this.#endOffset);
  }

  stateOf(offset: number): StoredState {
    return stateIn(this.#unfinished, this.#endOffset, offset);
  }

  /** Applies a snapshot or an update, and returns what it has changed. */
  apply({ endOffset, ranges }: Change, isSnapshot: boolean): Transition[] {
    const unfinished = new Map(isSnapshot ? [] : this.#unfinished);
    for (const { firstOffset, lastOffset, state } of ranges)
      for (let offset = firstOffset; offset <= lastOffset; offset++) {
        if (STATES[state] === 'finished') unfinished.delete(offset);
        else unfinished.set(offset, STATES[state]!);
      }
    const lowerEnd = Math.min(endOffset, this.#endOffset);
    const betweenEnds = Array.from({ length: Math.abs(endOffset - this.#endOffset) }, (_, index) => lowerEnd + index);
    const transitions = [...new Set([...this.#unfinished.keys(), ...unfinished.keys(), ...betweenEnds])]
      .map((offset) => ({ offset, from: this.stateOf(offset), to: stateIn(unfinished, endOffset, offset) }))
      .filter(({ from, to }) => from !== to);
    this.#unfinished = unfinished;
    this.#endOffset = endOffset;
    return transitions;
  }
}

function stateIn(unfinished: ReadonlyMap<number, StoredState>, endOffset: number, offset: number): StoredState {
  return offset >= endOffset ? 'new' : (unfinished.get(offset) ?? 'finished');
}
