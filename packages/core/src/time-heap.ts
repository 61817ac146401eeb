/** A binary min-heap ordered by time. */
export class TimeHeap<Timed extends { readonly at: number }> {
  readonly #heap: Timed[] = [];

  readonly #winsTie: ((one: Timed, other: Timed) => boolean) | undefined;

  /** Without `winsTie`, items of the same time have no particular order. */
  constructor(winsTie?: (one: Timed, other: Timed) => boolean) {
    this.#winsTie = winsTie;
  }

  get size(): number {
    return this.#heap.length;
  }

  get first(): Timed | undefined {
    return this.#heap[0];
  }

  clear(): void {
    this.#heap.length = 0;
  }

  push(item: Timed): void {
    const heap = this.#heap;
    let at = heap.length;
    for (let parent = (at - 1) >> 1; at > 0 && this.#precedes(item, heap[parent]!); parent = (at - 1) >> 1) {
      heap[at] = heap[parent]!;
      at = parent;
    }
    heap[at] = item;
  }

  dropFirst(): void {
    const heap = this.#heap;
    const last = heap.pop()!;
    if (heap.length === 0) return;
    let at = 0;
    for (let child = 1; child < heap.length; child = 2 * at + 1) {
      if (child + 1 < heap.length && this.#precedes(heap[child + 1]!, heap[child]!)) child++;
      if (!this.#precedes(heap[child]!, last)) break;
      heap[at] = heap[child]!;
      at = child;
    }
    heap[at] = last;
  }

  #precedes(one: Timed, other: Timed): boolean {
    return one.at < other.at || (one.at === other.at && this.#winsTie?.(one, other) === true);
  }
}
