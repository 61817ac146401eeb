import { Errors, type LeaderEpoch, pushAll } from '@moldau/core';
import type { MetadataRecord } from '@moldau/kafka-protocol';
import {
  type ClusterImage,
  GAPS_ACCEPTED,
  type Mirror,
  type MirrorPartition,
  type MirrorTopic,
  type MirrorTopicState,
  mirrorTopicToRecord,
  type TopicImage,
} from '@moldau/metadata';
import type { messages } from '@moldau/rpc';
import type { Outcome, Report } from '../decision.ts';
import { type ApiError, apiError } from '../partitions/assignments.ts';
import { unknownMirror } from './mirror-control.ts';
import { inNewEpoch } from './mirror-partitions.ts';

const stateAfter = new Map<string, MirrorTopicState>([
  ['pause', 'paused'],
  ['resume', 'mirroring'],
  ['promote', 'promoted'],
]);

/**
 * Pauses, resumes or promotes all of the named topics, or none. Each change begins a leader epoch, so that no response
 * of the source that was requested before it is appended after it (MI2).
 */
export function alterMirrorTopics(
  request: messages.peer.AlterMirrorTopicsRequest,
  image: ClusterImage,
): Outcome | ApiError {
  const mirror = image.mirrors.all.get(request.mirror);
  const state = stateAfter.get(request.action);
  if (mirror === undefined) return unknownMirror(request.mirror);
  if (state === undefined) return apiError(Errors.INVALID_REQUEST, `'${request.action}' is not an action on a topic`);
  const records: MetadataRecord[] = [];
  const reports: Report[] = [];
  for (const name of new Set(request.topics)) {
    const topic = image.topicNamed(name);
    const known = topic && image.mirrors.topic(topic.id);
    if (topic === undefined || known?.mirror !== mirror.name)
      return apiError(Errors.UNKNOWN_TOPIC_OR_PARTITION, `mirror '${mirror.name}' has no topic '${name}'`);
    if (known.state === 'promoted' && state !== 'promoted')
      return apiError(Errors.POLICY_VIOLATION, `topic '${name}' is promoted, and no longer follows the source`);
    pushAll(records, changeState(mirror, topic, known, state, request.force));
    if (known.state !== state) {
      const fields = { mirror: mirror.name, topic: name, state };
      reports.push({ type: 'report', level: 'info', message: 'a mirror topic has changed its state', fields });
    }
  }
  return { records, reports };
}

function changeState(
  mirror: Mirror,
  { partitions }: TopicImage,
  known: MirrorTopic,
  state: MirrorTopicState,
  force: boolean,
): MetadataRecord[] {
  const isChange = known.state !== state;
  const changed = partitions.filter((each) => isChange || (state === 'mirroring' && each.mirror!.fault !== undefined));
  const changes = changed.map((partition) => {
    const before = partition.mirror!;
    if (state === 'paused') return inNewEpoch(partition, before);
    if (state === 'mirroring') return inNewEpoch(partition, resumed(before, mirror, force));
    const promotedEpoch = (partition.leaderEpoch + 1) as LeaderEpoch;
    return inNewEpoch(partition, { ...before, promotedEpoch, fault: undefined, sourceEpochs: [] });
  });
  return isChange ? [mirrorTopicToRecord({ ...known, state }), ...changes] : changes;
}

/** A partition that has met an old format goes on at the mirror's start, which the operator may have moved. */
function resumed(partition: MirrorPartition, { start }: Mirror, force: boolean): MirrorPartition {
  const reason = partition.fault?.reason;
  return {
    ...partition,
    fault: undefined,
    ...(reason === 'old-format' && { start }),
    ...(reason === 'deletions-missed' && force && { syncedAt: GAPS_ACCEPTED }),
  };
}
