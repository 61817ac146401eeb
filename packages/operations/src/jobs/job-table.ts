import { CHANGE_LENGTH, REMOVED } from './job-record.ts';

const SLOTS_MIN = 8;
const LOAD_MAX = 0.88;
/** With 24 bytes in a slot, a job takes at most 36. */
const SLOTS_PER_JOB = 1.5;

/** The last change of each job, in a hash table with linear probing. A Map would need several times the memory. */
export class JobTable {
  /** The number of waiting jobs. */
  size = 0;
  /** A free slot has the hash 0. A removed job keeps its slot until the table is rebuilt. */
  #slots = new Float64Array(SLOTS_MIN * CHANGE_LENGTH);
  #used = 0;

  offsetOf(hash: number): number {
    const at = this.#find(hash);
    return this.#slots[at] === 0 ? REMOVED : this.#slots[at + 2]!;
  }

  set(hash: number, due: number, offset: number): void {
    const [slots, at] = [this.#slots, this.#find(hash)];
    const isFree = slots[at] === 0;
    if (isFree && offset === REMOVED) return;
    this.size += Number(offset !== REMOVED) - Number(!isFree && slots[at + 2] !== REMOVED);
    slots[at] = hash;
    slots[at + 1] = due;
    slots[at + 2] = offset;
    if (isFree && ++this.#used > (LOAD_MAX * slots.length) / CHANGE_LENGTH) this.#rebuild();
  }

  /** Visits the waiting jobs in no particular order. */
  visitJobs(visit: (hash: number, due: number, offset: number) => void, slots: Float64Array = this.#slots): void {
    for (let at = 0; at < slots.length; at += CHANGE_LENGTH)
      if (slots[at] !== 0 && slots[at + 2] !== REMOVED) visit(slots[at]!, slots[at + 1]!, slots[at + 2]!);
  }

  #find(hash: number): number {
    const slots = this.#slots;
    let at = (((hash / 2 ** 22) >>> 0) % (slots.length / CHANGE_LENGTH)) * CHANGE_LENGTH;
    while (slots[at] !== 0 && slots[at] !== hash) at = (at + CHANGE_LENGTH) % slots.length;
    return at;
  }

  #rebuild(): void {
    const old = this.#slots;
    this.#slots = new Float64Array((SLOTS_MIN + Math.ceil(this.size * SLOTS_PER_JOB)) * CHANGE_LENGTH);
    this.size = 0;
    this.#used = 0;
    this.visitJobs((hash, due, offset) => this.set(hash, due, offset), old);
    old.buffer.transfer(0); // This frees the memory before the next full garbage collection.
  }
}
