import type { RemoteChecks } from '../../checks/remote/remote-checks.ts';
import { fail } from '../../checks/violation.ts';
import type { ClusterWorld } from '../../cluster/cluster-world.ts';
import { fillStore } from '../../faults/store-faults.ts';
import type { SeededRandom } from '../../kernel/seeded-random.ts';

/** A sweep may wait for the longest back-off, and then for that of a new leader. */
const DELETION_MS = 50_000;
const LOOK_MS = 500;
/** Few runs have enough expired objects to get below it. */
const QUOTA_SHARE = 0.5;

/**
 * A store that is still full when all other faults have ended. It gets room only when the objects that had expired by
 * then are deleted, so their deletion must not wait for a PUT.
 */
export class FullStore {
  readonly #world: ClusterWorld;
  readonly #checks: RemoteChecks;
  #makeRoom: (() => void) | undefined;

  constructor(world: ClusterWorld, checks: RemoteChecks, random: SeededRandom, fromMs: number) {
    this.#world = world;
    this.#checks = checks;
    world.scheduler.at(fromMs, world.scheduler.world, 'the store fills up', () => {
      this.#makeRoom = fillStore(world.store, random, QUOTA_SHARE);
    });
  }

  get isFull(): boolean {
    return this.#makeRoom !== undefined;
  }

  /** Called when the operator has deleted records. */
  awaitDeletions(): void {
    const { scheduler } = this.#world;
    const expired = this.#checks.expiredKeys();
    const deadline = scheduler.now + DELETION_MS;
    const look = () => {
      const left = expired.find((key) => this.#world.store.objects.has(key) && this.#checks.mayDelete(key));
      if (left !== undefined && scheduler.now >= deadline)
        fail('TS4 deletions go on while the store is full', `the store still has ${left}`);
      if (left !== undefined) return void scheduler.after(LOOK_MS, scheduler.world, 'look at the full store', look);
      if (expired.length > 0) this.#world.observed('deletions in a full store');
      this.#makeRoom?.();
      this.#makeRoom = undefined;
    };
    look();
  }
}
