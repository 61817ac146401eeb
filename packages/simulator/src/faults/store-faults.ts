import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { Mishap, SimulatedStore, StoreRequest } from '../store/simulated-store.ts';
import type { Fault } from './fault-context.ts';

const isWrite = ({ operation }: StoreRequest) => operation === 'put' || operation === 'delete';

/** The store rejects all requests, or responds to none. */
export const storeOutage: Fault = ({ store }, random) => {
  const mishap = random.pick(['rejected', 'silent'] as const);
  return store.inject(() => mishap);
};

export const storeOutOfReach: Fault = ({ store }, random, target) => {
  const mishap = random.pick(['rejected', 'silent'] as const);
  return store.inject(({ machine }) => (machine === target.name ? mishap : undefined));
};

export const slowStore: Fault = ({ store }) => store.inject(() => 'slow');

/**
 * Sets the store's quota to this share of its present size, so that PUTs fail until deletions have freed space. Returns
 * a function that lifts the quota.
 */
export function fillStore(store: SimulatedStore, random: SeededRandom, share: number): () => void {
  const size = () => store.objects.values().reduce((sum, { length }) => sum + length, 0);
  const quota = share * size();
  const mishap = random.pick(['rejected', 'denied'] as const);
  return store.inject(({ operation }) => (operation === 'put' && size() >= quota ? mishap : undefined));
}

export const fullStore: Fault = ({ store }, random) => fillStore(store, random, random.pick([0.9, 1]));

/** Some writes take effect although their sender cannot know it. */
export const uncertainWrites: Fault = ({ store }, random) => {
  const mishaps: readonly Mishap[] = ['unconfirmed', 'late', 'late'];
  return store.inject((request) => (isWrite(request) && random.chance(0.15) ? random.pick(mishaps) : undefined));
};

/** A node gets each object wrong at most once, because a second time would count as corruption of the object. */
export const damagedDownloads: Fault = ({ store }, random) =>
  store.inject(({ operation, machine, key }) => {
    const download = `${machine} ${key}`;
    if (operation !== 'get' || store.damaged.has(download) || random.chance(0.5)) return undefined;
    store.damaged.add(download);
    return 'damaged';
  });

/** The machine that sends the next manifest stops for a while, or for good, before it can commit it. */
export const stopInUpload: Fault = (context, random) => {
  const { store, machines, scheduler } = context;
  const stop = store.inject(({ operation, key, machine: name }) => {
    if (operation !== 'put' || !key.includes('/manifests/')) return undefined;
    stop();
    const machine = machines.find((each) => each.name === name)!;
    scheduler.after(random.between(0, 60), scheduler.world, 'stop in an upload', () => {
      context.observed('stop in an upload');
      if (random.chance(0.5)) return machine.pause(random.between(2000, 8000));
      machine.crash('process');
      scheduler.after(random.between(200, 4000), scheduler.world, 'start again', () => context.start(machine));
    });
    return undefined;
  });
  return stop;
};
