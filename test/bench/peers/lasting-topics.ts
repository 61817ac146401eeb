import type { System } from '../../kit/clusters/system.ts';
import { DELETION } from '../measure.ts';
import { Admin } from '../systems/admin.ts';

let created = 0;

/** Topics that all runs of one workload share, because creating hundreds of partitions takes longer than a run. */
export class LastingTopics {
  readonly #admin: Admin;
  /** The names of the topics, by their partition count. */
  readonly #names = new Map<number, string>();

  constructor(system: System) {
    this.#admin = new Admin(system);
  }

  /** Returns the name of the topic with this many partitions, and creates it on first use. */
  async with(partitions: number): Promise<string> {
    if (!this.#names.has(partitions)) {
      const name = `lasting${++created}`;
      await this.#admin.createTopic({ name, partitions }, DELETION);
      this.#names.set(partitions, name);
    }
    return this.#names.get(partitions)!;
  }

  async delete(): Promise<void> {
    for (const name of this.#names.values()) await this.#admin.deleteTopic(name);
    this.#names.clear();
  }
}
