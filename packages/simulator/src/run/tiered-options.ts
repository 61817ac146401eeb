import { CHECKED_TOPIC } from '../client/checked-topic.ts';
import { TRANSACTIONAL_TOPIC } from '../client/transaction/transactional-topic.ts';
import { type FaultName, storeFaults } from '../faults/fault.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import { FAULTS_END } from './party.ts';
import type { RunOptions } from './run-options.ts';

/** Adds an object store and its faults to a run. Parts and the cache are tiny. */
function withObjectStore(common: RunOptions, random: SeededRandom): RunOptions {
  const chunkBytes = random.pick([500, 2000]);
  const { faults } = common;
  return {
    ...common,
    cluster: {
      ...common.cluster,
      tieringLimits: {
        chunkBytes,
        partBytes: random.pick([2, 5]) * chunkBytes,
        deleteAgainMs: 15_000,
        sweepIntervalMs: 20_000,
        ...(random.fork('downloads').chance(0.5) && { downloadsMax: 4 }),
      },
      settings: {
        ...common.cluster.settings,
        'remote.log.storage.url': 's3://simulated',
        'remote.log.storage.request.timeout.ms': 2500,
        'remote.log.manager.task.interval.ms': random.pick([300, 1000]),
        'remote.log.cache.bytes': random.pick([3 * chunkBytes, 20 * chunkBytes, 1 << 20]),
      },
    },
    faults: faults && { ...faults, kinds: [...faults.kinds, ...(Object.keys(storeFaults) as FaultName[])] },
  };
}

/** Adds an object store and the workload on tiered topics. Their segments are tiny, and local retention is short. */
export function withTieredStorage(common: RunOptions, random: SeededRandom): RunOptions {
  return {
    ...withObjectStore(common, random),
    remote: {
      configs: {
        'remote.storage.enable': 'true',
        'segment.ms': random.pick(['1000', '3000']),
        'local.retention.ms': random.pick(['0', '1500', '5000']),
        'remote.copy.interval.ms': random.pick(['1500', '3600000']),
        'file.delete.delay.ms': random.pick(['0', '2000']),
      },
      lastingTopics: [CHECKED_TOPIC, ...(common.transactions ? [TRANSACTIONAL_TOPIC] : [])],
      enableAtMs: random.pick([0, 0, 8000]),
      pauseMs: random.pick([1500, 4000]),
      fullAtMs: common.faults && random.pick([undefined, undefined, FAULTS_END - 8000]),
    },
  };
}
