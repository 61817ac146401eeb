import { type GroupCalls, IdMap, type StoredShareState } from '@moldau/coordinator';
import { Errors, ZERO_UUID } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import { type ShareError, shareError } from '@moldau/share';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ClusterOffsets } from '../../stats/leader-offsets.ts';
import type { ApiBroker } from '../api-broker.ts';
import { submitToGroups } from '../groups/group-calls.ts';
import { sharesDisabled } from './submit-to-share-group.ts';

type RequestedGroup = RequestOf<'describeShareGroupOffsets'>['groups'][number];
type DescribedGroup = ResponseInputOf<'describeShareGroupOffsets'>['groups'][number];
type Stored = GroupCalls['shareGroupStates']['response'];

const UNKNOWN = -1;

/** Reports the first unfinished offset and the lag (KIP-1226) of each partition. Both are -1 without a state. */
export function describeShareGroupOffsets(broker: ApiBroker): ApiHandler<'describeShareGroupOffsets'> {
  const failed = ({ groupId }: RequestedGroup, error: ShareError) => ({ groupId, topics: [], ...error });
  const handler = apiHandler('describeShareGroupOffsets', (request, context, reply) => {
    const { image, stats } = broker;
    // A repeated group would multiply the size of the response.
    const groups = [...new IdMap(request.groups.map((group) => [group.groupId, group])).values()];
    const disabled = sharesDisabled(broker);
    if (disabled) return reply({ throttleTimeMs: 0, groups: groups.map((group) => failed(group, disabled)) });
    submitToGroups(broker, 'shareGroupStates', groups, context, (results) => {
      const ids = new Set(results.flatMap((result) => (typeof result === 'number' ? [] : result.topics)));
      const names = [...ids].flatMap((id) => image.topics.get(id)?.name ?? []);
      const respond = (offsets: ClusterOffsets) => {
        const described = results.map((result, i) =>
          typeof result === 'number'
            ? failed(groups[i]!, shareError(result))
            : describeGroup(groups[i]!, result, image, offsets),
        );
        reply({ throttleTimeMs: 0, groups: described });
      };
      stats.offsets(names, context.guard(respond));
    });
  });
  return {
    ...handler,
    failedResponse: ({ groups }, error) => ({ throttleTimeMs: 0, groups: groups.map((group) => failed(group, error)) }),
  };
}

function describeGroup(
  { groupId, topics: requested }: RequestedGroup,
  stored: Stored,
  image: ClusterImage,
  offsets: ClusterOffsets,
): DescribedGroup {
  const states = new Map(stored.states.map((state) => [`${state.topicId}${state.partition}`, state]));
  const known = stored.topics.flatMap((id) => image.topics.get(id) ?? []);
  const all = known.map(({ name, partitions }) => ({ topicName: name, partitions: [...partitions.keys()] }));
  const topics = (requested ?? all).map(({ topicName, partitions }) => {
    const topicId = image.topicNamed(topicName)?.id ?? ZERO_UUID;
    const { logStartOffsets = [], highWatermarks = [] } = offsets.get(topicName) ?? {};
    const described = [...new Set(partitions)].map((partitionIndex) => {
      const state = states.get(`${topicId}${partitionIndex}`);
      const log = [logStartOffsets[partitionIndex] ?? UNKNOWN, highWatermarks[partitionIndex] ?? UNKNOWN] as const;
      const progress = state ? progressOf(state, log[0], log[1]) : { startOffset: UNKNOWN, lag: UNKNOWN };
      return { partitionIndex, ...progress, leaderEpoch: Math.max(state?.leaderEpoch ?? 0, 0), errorCode: Errors.NONE };
    });
    return { topicName, topicId, partitions: described };
  });
  return { groupId, topics, errorCode: Errors.NONE };
}

/** Records that retention has deleted do not count, although the leader may not have finished them yet. */
function progressOf({ endOffset, ranges }: StoredShareState, logStartOffset: number, highWatermark: number) {
  const retained = ranges.filter(({ lastOffset }) => lastOffset >= logStartOffset);
  const startOffset = Math.max(retained[0]?.firstOffset ?? endOffset, logStartOffset);
  let lag = Math.max(highWatermark - Math.max(endOffset, logStartOffset), 0);
  for (const { firstOffset, lastOffset } of retained) lag += lastOffset - Math.max(firstOffset, logStartOffset) + 1;
  return { startOffset, lag: highWatermark === UNKNOWN ? UNKNOWN : lag };
}
