import { getOrCreate } from '@moldau/core';
import type { System } from '../../kit/clusters/system.ts';
import { DELETION } from '../measure.ts';
import { Admin } from '../systems/admin.ts';

let created = 0;

/** Topics that all runs of one workload share, because creating hundreds of partitions takes longer than a run. */
export class LastingTopics {
  readonly #admin: Admin;
  /** The names of the topics, by their partition count. */
  readonly #names = new Map<number, string[]>();

  constructor(system: System) {
    this.#admin = new Admin(system);
  }

  /** Returns the names of `count` topics with this many partitions, separated by commas. Creates them on first use. */
  async with(partitions: number, count = 1): Promise<string> {
    const names = getOrCreate(this.#names, partitions, () => []);
    while (names.length < count) {
      const name = `lasting${++created}`;
      await this.#admin.createTopic({ name, partitions }, DELETION);
      names.push(name);
    }
    return names.slice(0, count).join();
  }

  async delete(): Promise<void> {
    for (const name of [...this.#names.values()].flat()) await this.#admin.deleteTopic(name);
    this.#names.clear();
  }
}
