import type { Metrics } from '@moldau/core';
import type { ShareEvent, ShareObserver } from '@moldau/share';

/** Counts the events of the share-partitions that a broker leads. */
export function shareCounters(metrics: Metrics): ShareObserver {
  return {
    counted(group, topic, event, records) {
      // Prometheus sees the first increase only if the series existed before it, so every event counts 0 for the rare ones.
      const recordsOf = (rare: ShareEvent) => (event === rare ? records : 0);
      metrics.count('share_locks_expired_total', recordsOf('lock-expired'), { group, topic });
      metrics.count('share_dead_letters_total', recordsOf('dead-letter'), { group, topic });
      metrics.count('share_lost_to_retention_total', recordsOf('lost-to-retention'), { group, topic });
      if (event === 'lock-expired' || event === 'dead-letter' || event === 'lost-to-retention') return;
      metrics.count('share_acknowledgements_total', records, { group, topic, type: event });
    },
    stateWritten: (ms) => metrics.duration('share_state_write_seconds', ms),
  };
}
