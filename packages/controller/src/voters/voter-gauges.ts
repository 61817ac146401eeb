import type { Clock, Configuration, Metrics } from '@moldau/core';
import type { MetadataLoader } from '@moldau/metadata';
import type { QuorumReplica } from '@moldau/raft';

export interface VoterGaugePorts {
  readonly replica: Pick<QuorumReplica, 'status'>;
  readonly loader: MetadataLoader;
  readonly clock: Clock;
  readonly metrics: Metrics;
}

/** Registers the gauges of the voter set, which are 0 unless this node leads. Returns the functions that remove them. */
export function voterGauges(
  { replica, loader, clock, metrics }: VoterGaugePorts,
  configuration: Configuration,
): (() => void)[] {
  const offline = () => {
    const since = clock.now() - configuration['broker.session.timeout.ms'];
    return replica.status().voters.filter(({ lastFetch }) => lastFetch === undefined || lastFetch < since).length;
  };
  const standbys = () => {
    const { role, voters } = replica.status();
    const others = [...loader.image.controllers.keys()].filter((id) => !voters.some((voter) => voter.id === id));
    return role === 'leader' ? others.length : 0;
  };
  return [
    metrics.gauge('quorum_voters', () => replica.status().voters.length),
    metrics.gauge('quorum_offline_voters', offline),
    metrics.gauge('quorum_standbys', standbys),
  ];
}
