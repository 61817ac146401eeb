/** A row of the captured table. */
export interface TableRow {
  readonly id: number;
  readonly note: string;
}

/** The rows that have arrived in a topic, for a comparison with the table. */
export class RowLedger {
  readonly #notes = new Map<number, string>();
  readonly #lastIds = new Map<number, number>();

  get size(): number {
    return this.#notes.size;
  }

  has(id: number): boolean {
    return this.#notes.has(id);
  }

  /** Throws if the row is a duplicate, or arrives after a newer row of its partition. */
  add(partition: number, { id, note }: TableRow): void {
    if (this.#notes.has(id)) throw new Error(`row ${id} was delivered twice`);
    const last = this.#lastIds.get(partition) ?? 0;
    if (id < last) throw new Error(`row ${id} was delivered after row ${last} in partition ${partition}`);
    this.#lastIds.set(partition, id);
    this.#notes.set(id, note);
  }

  /** Throws unless exactly these rows have arrived. */
  compare(table: readonly TableRow[]): void {
    for (const { id, note } of table) {
      const delivered = this.#notes.get(id);
      if (delivered === undefined)
        throw new Error(`row ${id} is missing; ${this.size} of ${table.length} rows arrived`);
      if (delivered !== note) throw new Error(`row ${id} was delivered as ${delivered}, and is ${note} in the table`);
    }
    if (this.size !== table.length) throw new Error(`${this.size} rows arrived, and the table has ${table.length}`);
  }
}
