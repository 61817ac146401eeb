import type { Codec, Topic } from '@moldau/client';
import { type Binary, toBuffer } from '../state/binary.ts';
import { storeValue } from '../state/stored-value.ts';
import { synchronous } from '../topology/check-arguments.ts';
import type { Item } from '../topology/item.ts';
import type { RecordContext } from '../topology/stream-contract.ts';
import { contextOf, isLate, type KeyState, type Operator } from './operator.ts';
import { PER_KEY } from './per-key.ts';
import { WINDOWED } from './windows.ts';

export type Joiner = (value: unknown, other: unknown, context: RecordContext<unknown>) => unknown;

/** Marks a value of a join's second input, which reaches the join merged with the first. */
export class RightValue {
  readonly value: unknown;

  constructor(value: unknown) {
    this.value = value;
  }
}

/** How a join stores the values of one input. With a topic, they are still the bytes that were read from it. */
export interface JoinSide {
  readonly codec: Codec;
  readonly topic?: string;
}

export interface StreamJoin {
  readonly withinMs: number;
  readonly graceMs: number;
  readonly isLeft: boolean;
  readonly sides: Readonly<Record<'L' | 'R', JoinSide>>;
}

const [MATCHED, UNMATCHED] = ['+', '-'];

/** The rows are state of the step, with a changelog of their own, so the table's topic needs no compaction. */
export function tableJoinOperator(label: string, table: Topic, isLeft: boolean, join: Joiner): Operator {
  return {
    ...PER_KEY,
    shape: { kind: 'joinTable', table: table.name },
    async handle(item, state) {
      if (item.value instanceof RightValue)
        return item.origin.value === null ? state.delete('') : state.set('', storeValue(item.origin), undefined);
      const entry = state.get('');
      if (entry === undefined && !isLeft) return;
      const row = entry && (await state.decodeStored(table.value, entry.value, table.name));
      state.emit(synchronous(join(item.value, row, contextOf(item)), label));
    },
  };
}

/**
 * The slot `SIDE BUCKET` counts the records of a time bucket, and `SIDE BUCKET.INDEX` holds one: whether it has matched,
 * and its value. Its timer is due when no record can match it anymore, and so also gives its event time.
 */
export function streamJoinOperator(label: string, options: StreamJoin, join: Joiner): Operator {
  const { withinMs, graceMs, isLeft, sides } = options;
  const [bucketMs, keptMs] = [withinMs + 1, withinMs + graceMs + 1];
  const decode = ({ codec, topic }: JoinSide, stored: Binary, state: KeyState) =>
    state.decodeStored(codec, stored.slice(1) as Binary, topic);
  const emit = (left: unknown, right: unknown, item: Item, time: number, state: KeyState) =>
    state.emit(synchronous(join(left, right, { ...contextOf(item), time }), label), time);
  const expire: Operator['onTimer'] = async ({ item: timer, slot, entry: { value } }, state) => {
    if (slot.startsWith('L') && value.startsWith(UNMATCHED))
      emit(await decode(sides.L, value, state), undefined, timer, timer.time - keptMs, state);
    state.delete(slot);
  };
  return {
    ...WINDOWED,
    shape: { kind: 'join', withinMs, graceMs, left: String(isLeft) },
    holdBackMs: isLeft ? withinMs + graceMs : graceMs,
    async handle(item, state) {
      const { time } = item;
      if (isLate(item, time + keptMs, state)) return state.late();
      const [own, other, value] =
        item.value instanceof RightValue ? (['R', 'L', item.value.value] as const) : (['L', 'R', item.value] as const);
      const { codec, topic } = sides[own];
      const stored = storeValue(topic === undefined ? await encoded(codec, value, state) : item.origin);
      const bucket = Math.floor(time / bucketMs);
      let mark = UNMATCHED;
      for (const slot of [-1, 0, 1].flatMap((step) => slotsIn(`${other}${bucket + step}`, state))) {
        const entry = state.get(slot);
        if (entry === undefined || Math.abs(entry.timerAt! - keptMs - time) > withinMs) continue;
        // The timer of a partner may wait for another input or for the next round, so the stream time decides.
        if (entry.timerAt! <= item.streamTime) continue;
        state.countPair(entry.value.length + stored.length);
        const match = await decode(sides[other], entry.value, state);
        const [left, right] = own === 'L' ? [value, match] : [match, value];
        emit(left, right, item, Math.max(time, entry.timerAt! - keptMs), state);
        mark = MATCHED;
        if (isLeft && other === 'L' && entry.value.startsWith(UNMATCHED))
          state.set(slot, `${MATCHED}${entry.value.slice(1)}` as Binary, entry.timerAt);
      }
      const count = countIn(`${own}${bucket}`, state);
      state.set(`${own}${bucket}.${count}`, `${mark}${stored}` as Binary, time + keptMs);
      state.set(`${own}${bucket}`, String(count + 1) as Binary, (bucket + 1) * bucketMs - 1 + keptMs);
    },
    onTimer: isLeft ? expire : undefined,
  };
}

async function encoded(codec: Codec, value: unknown, state: KeyState): Promise<{ value: Buffer | null }> {
  return { value: value === null && codec.isNullable ? null : toBuffer(await state.encode(codec, value)) };
}

function countIn(bucket: string, state: KeyState): number {
  return Number(state.get(bucket)?.value ?? 0);
}

function slotsIn(bucket: string, state: KeyState): string[] {
  return Array.from({ length: countIn(bucket, state) }, (_, index) => `${bucket}.${index}`);
}
