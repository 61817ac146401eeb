import type { Cluster } from '@moldau/client';
import { findTopic } from '../describe/find-topic.ts';
import { invalidRequest } from '../http-error.ts';
import { originOf } from '../records/redrive.ts';
import { findPending, type PendingRange } from './dead-letters.ts';
import { type Destination, findDestinations, findMissingPermissions, type OnOmitted } from './destinations.ts';
import { type RedriveJob, type RedriveOutcome, sendBack } from './send-back.ts';

/** What a redrive would send. The preview prints it, and the execution carries it out. */
export interface RedrivePlan {
  /** The dead-letter topic. */
  readonly topic: string;
  /** The consumer group whose offsets track the progress. */
  readonly group: string;
  readonly pending: PendingRange;
  /** The topic that receives all records, whatever their origin. */
  readonly overrideTopic: string | undefined;
  readonly destinations: ReadonlyMap<string, Destination>;
  /** A line for each permission that the user lacks. The plan must not be carried out unless this is empty. */
  readonly missingPermissions: readonly string[];
}

/** Reads the pending dead letters, and changes nothing. The client must have the isolation level `read_committed`. */
export async function planRedrive(
  cluster: Cluster,
  topic: string,
  overrideTopic: string | undefined,
  omitted?: OnOmitted,
): Promise<RedrivePlan> {
  const source = await findTopic(cluster, topic);
  const group = `redrive.${topic}`;
  const [described] = await cluster.admin.describeGroups([group]);
  if (described!.members.length > 0)
    throw invalidRequest(`another redrive of this topic is running: group '${group}' has a member`);
  const pending = await findPending(cluster, source, group);
  const destinations = await findDestinations(cluster, topic, pending, overrideTopic, omitted);
  const missingPermissions = await findMissingPermissions(cluster, group, [...destinations.keys()]);
  return { topic, group, pending, overrideTopic, destinations, missingPermissions };
}

export function runRedrive(
  cluster: Cluster,
  { topic, group, pending, overrideTopic, destinations }: RedrivePlan,
  options: Pick<RedriveJob, 'signal' | 'notify'>,
): Promise<RedriveOutcome> {
  return sendBack(cluster, {
    ...options,
    topic,
    group,
    to: pending.to,
    destinationOf: (record) => destinations.get(overrideTopic ?? originOf(record)!)!,
  });
}
