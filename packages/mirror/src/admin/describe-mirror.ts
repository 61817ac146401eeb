import { type Mirror, missingSchemasProblem } from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import { type MirrorHost, topicsOf } from '../mirror-host.ts';
import { securityProtocolOf } from '../source/stored-security.ts';
import { collectReports, leaderReports, type OwnReport } from '../sync/collect-reports.ts';
import { partitionStatus } from '../sync/partition-status.ts';
import { optionsOf } from './change-mirror.ts';
import { unselectedTopics } from './pattern-lists.ts';

/** It is short, because a failover begins with a description. */
const TIMEOUT_MS = 2000;

export async function describeMirror(
  host: MirrorHost,
  own: OwnReport,
  mirror: Mirror,
  withGroups: boolean,
): Promise<messages.client.MirrorStatus> {
  const { name, sourceClusterId } = mirror;
  const reports = await collectReports(host, own, { mirror: name, withPartitions: true, withGroups }, TIMEOUT_MS);
  const leaders = leaderReports(host, reports);
  const topics = topicsOf(host.image, name).map(({ topicId, name, sourceName, state, partitions }) => ({
    name,
    sourceName,
    state,
    partitions: partitions.map((each) => partitionStatus(each, state === 'promoted', leaders(topicId, each.partition))),
  }));
  // Two brokers report a group for a moment after its coordinator has moved.
  const groups = new Map(reports.flatMap((report) => report.groups).map((row) => [`${row.group}\0${row.topic}`, row]));
  return {
    name,
    sourceClusterId,
    topics,
    options: optionsOf(mirror),
    securityProtocol: securityProtocolOf(mirror),
    groups: [...groups.keys()].sort().map((key) => groups.get(key)!),
    problems: [...new Set(reports.flatMap(({ problems }) => problems))].concat(
      missingSchemasProblem(host.image, mirror) ?? [],
    ),
    notes: unselectedTopics(host.image, mirror),
  };
}
