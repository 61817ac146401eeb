import { COMPACTED_TOPIC } from '../client/compacted-topic.ts';
import { TRANSACTIONAL_TOPIC } from '../client/transaction/transactional-topic.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { RunOptions } from './run-options.ts';

/** Adds a share group to a run. Its locks and sessions are short, and in some runs its limits are low. */
export function withQueue(common: RunOptions, random: SeededRandom): RunOptions {
  const settings = {
    ...common.cluster.settings,
    'group.share.min.record.lock.duration.ms': 1000,
    'group.share.min.partition.max.record.locks': 1,
    'group.share.partition.max.waiting.records': random.pick([20, 10_000]),
    'group.share.session.timeout.ms': 6000,
    'offsets.commit.timeout.ms': random.pick([1000, 5000]),
  };
  return {
    ...common,
    cluster: { ...common.cluster, settings },
    queue: {
      workers: random.pick([2, 3]),
      lockMs: random.pick([1000, 3000]),
      lockLimit: random.pick([8, 2000]),
      deliveryLimit: random.pick([2, 3, 5]),
      backoffMs: random.pick([0, 300]),
      retentionMs: random.pick([5000, -1]),
      letterlessMs: random.pick([0, 15_000]),
      isTiered: common.remote !== undefined,
      otherTopics: [...(common.transactions ? [TRANSACTIONAL_TOPIC] : []), ...(common.keyed ? [COMPACTED_TOPIC] : [])],
    },
  };
}
