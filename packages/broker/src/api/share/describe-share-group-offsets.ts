import { type GroupCalls, IdMap, type StoredShareState } from '@moldau/coordinator';
import { Errors, ZERO_UUID } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import type { ClusterImage } from '@moldau/metadata';
import { type ShareError, shareError } from '@moldau/share';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import { PARTITIONS_PER_STEP, runInSteps } from '../../requests/run-in-steps.ts';
import type { ClusterOffsets } from '../../stats/leader-offsets.ts';
import type { ApiBroker } from '../api-broker.ts';
import { submitToGroups } from '../groups/group-calls.ts';
import { sharesDisabled } from './submit-to-share-group.ts';

type RequestedGroup = RequestOf<'describeShareGroupOffsets'>['groups'][number];
type DescribedGroup = ResponseInputOf<'describeShareGroupOffsets'>['groups'][number];
type DescribedTopic = DescribedGroup['topics'][number];
type Stored = GroupCalls['shareGroupStates']['response'];

/** What all groups of one request are described from. */
interface Source {
  readonly image: ClusterImage;
  readonly offsets: ClusterOffsets;
  /** The number of partitions described so far. */
  partitionCount: number;
}

const UNKNOWN = -1;
const NO_PROGRESS = { startOffset: UNKNOWN, lag: UNKNOWN };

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
      function* describeGroups(offsets: ClusterOffsets): Generator<undefined, DescribedGroup[]> {
        const described: DescribedGroup[] = [];
        const source = { image, offsets, partitionCount: 0 };
        for (const [i, result] of results.entries()) {
          if (typeof result === 'number') described.push(failed(groups[i]!, shareError(result)));
          else described.push(yield* describeGroup(groups[i]!, result, source));
        }
        return described;
      }
      const send = (described: DescribedGroup[]) => reply({ throttleTimeMs: 0, groups: described });
      const respond = (offsets: ClusterOffsets) =>
        runInSteps(broker.requestScheduler, describeGroups(offsets), send, context.failed);
      stats.offsets(names, context.guard(respond));
    });
  });
  return {
    ...handler,
    failedResponse: ({ groups }, error) => ({ throttleTimeMs: 0, groups: groups.map((group) => failed(group, error)) }),
  };
}

function* describeGroup(
  { groupId, topics: requested }: RequestedGroup,
  stored: Stored,
  source: Source,
): Generator<undefined, DescribedGroup> {
  const { image, offsets } = source;
  const states = new Map(stored.states.map((state) => [`${state.topicId}${state.partition}`, state]));
  const known = stored.topics.flatMap((id) => image.topics.get(id) ?? []);
  const all = known.map(({ name, partitions }) => ({ topicName: name, partitions: partitions.keys() }));
  const topics: DescribedTopic[] = [];
  for (const { topicName, partitions } of requested ?? all) {
    const topicId = image.topicNamed(topicName)?.id ?? ZERO_UUID;
    const { logStartOffsets = [], highWatermarks = [] } = offsets.get(topicName) ?? {};
    const described: DescribedTopic['partitions'][number][] = [];
    for (const partitionIndex of new Set(partitions)) {
      if (++source.partitionCount % PARTITIONS_PER_STEP === 0) yield;
      const state = states.get(`${topicId}${partitionIndex}`);
      const log = [logStartOffsets[partitionIndex] ?? UNKNOWN, highWatermarks[partitionIndex] ?? UNKNOWN] as const;
      const { startOffset, lag } = state ? progressOf(state, log[0], log[1]) : NO_PROGRESS;
      const leaderEpoch = Math.max(state?.leaderEpoch ?? 0, 0);
      described.push({ partitionIndex, startOffset, lag, leaderEpoch, errorCode: Errors.NONE });
    }
    topics.push({ topicName, topicId, partitions: described });
  }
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
