import type { Offset, ProducerId } from '@moldau/core';
import {
  batchBytes,
  crc32c,
  decodeBatch,
  decodeControlRecord,
  isControl,
  isTransactional,
  lastOffset,
  producerIdOf,
} from '@moldau/records';

const MARKER = 'the marker of producer';

/** The latest record of a key, or the latest marker of a producer. */
interface LastValue {
  readonly offset: Offset;
  /** The checksum of the value. Undefined for a tombstone or a marker, which compaction eventually removes. */
  readonly value: number | undefined;
}

/** The value of each key after a read_committed consumer has read all batches. Compaction must not change it. */
export class LastValues {
  readonly #last = new Map<string, LastValue>();
  readonly #open = new Map<ProducerId, Buffer[]>();

  get size(): number {
    return this.#last.size;
  }

  add(batch: Buffer, at = 0): void {
    const whole = batch.subarray(at, at + batchBytes(batch, at));
    if (!isTransactional(whole)) return this.#take(whole);
    const id = producerIdOf(whole);
    const data = this.#open.get(id) ?? [];
    if (!isControl(whole)) {
      this.#open.set(id, [...data, whole]);
      return;
    }
    if (decodeControlRecord(whole)?.type === 'commit') for (const each of data) this.#take(each);
    this.#open.delete(id);
    this.#last.set(`${MARKER} ${id}`, { offset: lastOffset(whole), value: undefined });
  }

  /**
   * Describes the first value that `other` lacks or that differs there. Markers below `producersFrom` are those of a
   * mirror's source. A promoted log has forgotten their producers (MI6), so their last marker expires like any other.
   * Values below `startOffset` have left the disk, as they do once the topic is tiered.
   */
  missingIn(other: LastValues, producersFrom = 0, startOffset = 0): string | undefined {
    for (const [key, { offset, value }] of this.#last) {
      if (offset < startOffset || (offset < producersFrom && key.startsWith(MARKER))) continue;
      const found = other.#last.get(key);
      if (found === undefined ? value === undefined : found.offset === offset && found.value === value) continue;
      return `${key} was last written at offset ${offset}, but its latest offset in this log is ${found?.offset ?? 'none'}`;
    }
    return undefined;
  }

  #take(batch: Buffer): void {
    for (const { offset, key, value } of decodeBatch(batch)) {
      const name = `key ${key?.toString('latin1')}`;
      if ((this.#last.get(name)?.offset ?? -1) > offset) continue;
      this.#last.set(name, { offset, value: value === null ? undefined : crc32c(value) });
    }
  }
}
