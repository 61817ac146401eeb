import { type Codec, CodecError, type ConsumerRecord, type EncodeContext } from '@moldau/client';
import { andThen, decodePart, encodePart, isPromise, isUsageError, usageError } from '@moldau/client/internal';
import type { KeyState, Operator } from '../operators/operator.ts';
import { type Binary, toBinary, toBuffer } from '../state/binary.ts';
import { ENTRY_OVERHEAD_BYTES } from '../state/changelog-record.ts';
import type { Entry } from '../state/state-file.ts';
import type { Store } from '../state/store.ts';
import { loadValue, storedRecord } from '../state/stored-value.ts';
import { shownKey } from '../step-error.ts';
import type { StatefulStep } from '../topology/step.ts';
import { type OutputBudget, RESULT_OBJECT_BYTES } from './output-budget.ts';
import type { StageHost } from './stage.ts';

/** Separates a key from its slot, which never contains it. */
const SLOT_SEPARATOR = '@';

function entryKeyOf(key: Binary, slot: string): Binary {
  return slot === '' ? key : (`${key}${SLOT_SEPARATOR}${slot}` as Binary);
}

export function keyOfEntry(entryKey: Binary, { hasSlots }: Operator): Binary {
  return hasSlots ? (entryKey.slice(0, entryKey.lastIndexOf(SLOT_SEPARATOR)) as Binary) : entryKey;
}

/** Collects what an operator does for one record or timer. */
export class KeyUpdate implements KeyState {
  readonly closedTo: number;
  readonly changes: { readonly key: Binary; readonly entry: Entry | null }[] = [];
  readonly outputs: { readonly value: unknown; readonly time: number | undefined }[] = [];
  isLate = false;
  pairBytes = 0;
  /** The size of the state that the operator has decoded, and of that which it has stored. */
  readonly #stateBytes = { read: 0, written: 0 };
  readonly #budget: OutputBudget;
  readonly #host: StageHost;
  readonly #step: StatefulStep;
  readonly #store: Store;
  readonly #key: Binary;

  constructor(host: StageHost, step: StatefulStep, store: Store, key: Binary, closedTo: number, budget: OutputBudget) {
    this.#budget = budget;
    this.#host = host;
    this.#step = step;
    this.#store = store;
    this.#key = key;
    this.closedTo = closedTo;
  }

  /** An estimate of the memory of the outputs, unless they are pairs. They may contain the state that they come from. */
  get resultBytes(): number {
    if (this.outputs.length === 0 || this.pairBytes > 0) return 0;
    return this.outputs.length * RESULT_OBJECT_BYTES + Math.max(this.#stateBytes.read, this.#stateBytes.written);
  }

  get(slot: string): Entry | undefined {
    return this.#store.get(entryKeyOf(this.#key, slot));
  }

  set(slot: string, value: Binary, timerAt: number | undefined): void {
    this.#change(entryKeyOf(this.#key, slot), { value, timerAt });
  }

  delete(slot: string): void {
    this.#change(entryKeyOf(this.#key, slot), null);
  }

  emit(value: unknown, time?: number): void {
    this.outputs.push({ value, time });
  }

  countPair(bytes: number): void {
    this.pairBytes += RESULT_OBJECT_BYTES + bytes;
    this.#budget.check(this.pairBytes);
  }

  late(): void {
    this.isLate = true;
  }

  encode(codec: Codec, value: unknown): Binary | Promise<Binary> {
    const { changelog: topic, label } = this.#step;
    const context: EncodeContext = { topic, part: 'value', headers: [], warn: this.#host.environment.ports.warn };
    const binaryOf = (encoded: string | Uint8Array | null) => {
      if (context.headers.length > 0)
        throw usageError('INVALID_CONFIG', `a codec of ${label} writes headers`, 'state needs a codec that does not');
      if (encoded === null) throw new TypeError('the state is null, which a nullable() codec cannot store');
      return toBinary(encoded);
    };
    return this.#host.convert(() => andThen(encodePart(codec, value, context), binaryOf));
  }

  decode(codec: Codec, stored: Binary): unknown {
    return this.#decode(codec, storedRecord(this.#step.changelog, null, toBuffer(stored)), 'value');
  }

  decodeStored(codec: Codec, stored: Binary, topic: string = this.#step.changelog): unknown {
    return this.#decode(codec, loadValue(topic, stored), 'value');
  }

  decodeKey(): unknown {
    const { codec, topic } = this.#step.key;
    return this.#decode(codec, storedRecord(topic, toBuffer(this.#key), null), 'key');
  }

  #change(key: Binary, entry: Entry | null): void {
    const { changelog } = this.#step;
    const bytes = key.length + (entry?.value.length ?? 0) + ENTRY_OVERHEAD_BYTES;
    const tooLarge = this.#host.output.sizeError(changelog, bytes, this.#host.environment.limitsOf(changelog));
    if (tooLarge !== undefined) throw tooLarge;
    this.changes.push({ key, entry });
    this.#stateBytes.written += entry?.value.length ?? 0;
  }

  #decode(codec: Codec, record: ConsumerRecord, part: 'key' | 'value'): unknown {
    this.#stateBytes.read += record[part]?.length ?? 0;
    const decoded = this.#host.convert(() => decodePart(codec, record, part, this.#host.environment.ports.warn));
    if (!isPromise(decoded)) return decoded;
    return decoded.then(undefined, (error) => {
      if (!(error instanceof CodecError) || isUsageError(error)) throw error;
      const what = `${this.#step.label} cannot read its state for the key ${shownKey(toBuffer(this.#key))}`;
      const hint = `let the codec accept ${part === 'key' ? 'a key without headers' : 'what earlier versions have stored, or rename the step to start it empty'}`;
      throw usageError('INVALID_RECORD', `${what}: ${error.parts().what}`, hint);
    });
  }
}
