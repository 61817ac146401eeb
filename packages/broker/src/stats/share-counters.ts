import type { Metrics } from '@moldau/core';
import type { ShareObserver } from '@moldau/share';

/** Counts the events of the share-partitions that a broker leads. */
export function shareCounters(metrics: Metrics): ShareObserver {
  return {
    counted(group, topic, event, records) {
      if (event === 'lock-expired') metrics.count('share_locks_expired_total', records, { group, topic });
      else if (event === 'dead-letter') metrics.count('share_dead_letters_total', records, { group, topic });
      else if (event === 'lost-to-retention') metrics.count('share_lost_to_retention_total', records, { group, topic });
      else metrics.count('share_acknowledgements_total', records, { group, topic, type: event });
    },
    stateWritten: (ms) => metrics.duration('share_state_write_seconds', ms),
  };
}
