import type { GroupCalls } from '@moldau/coordinator';
import { type ErrorCode, Errors, NO_EPOCH, NO_OFFSET, ZERO_UUID } from '@moldau/core';
import type { RequestOf, ResponseInputOf } from '@moldau/kafka-protocol';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { askGroups } from './group-calls.ts';

type AskedGroup = GroupCalls['offsetFetch']['request'];
type FetchedGroup = GroupCalls['offsetFetch']['response'];

/** The first versions that ask for several groups (KIP-709), and that have an error for the whole group. */
const SEVERAL_SINCE = 8;
const ERROR_SINCE = 2;

/** The offsets that groups have committed. */
export function offsetFetch(broker: ApiBroker): ApiHandler<'offsetFetch'> {
  return apiHandler('offsetFetch', (request, context, reply) => {
    const { apiVersion } = context;
    const asked = apiVersion < SEVERAL_SINCE ? [onlyGroup(request)] : request.groups;
    const requests = asked.map((group) => ({ ...group, requireStable: request.requireStable }));
    askGroups(broker, 'offsetFetch', requests, context, (answers) => {
      const groups = answers.map((answer, i) => (typeof answer === 'number' ? refused(requests[i]!, answer) : answer));
      reply(apiVersion < SEVERAL_SINCE ? ofOnlyGroup(groups[0]!, requests[0]!, apiVersion) : { groups });
    });
  });
}

function onlyGroup({ groupId, topics }: RequestOf<'offsetFetch'>): Omit<AskedGroup, 'requireStable'> {
  return {
    groupId,
    memberId: null,
    memberEpoch: -1,
    topics: topics === null ? null : topics.map((topic) => ({ ...topic, topicId: ZERO_UUID })),
  };
}

function refused({ groupId }: AskedGroup, errorCode: ErrorCode): FetchedGroup {
  return { groupId, topics: [], errorCode };
}

function ofOnlyGroup(
  { topics, errorCode = Errors.NONE }: FetchedGroup,
  asked: AskedGroup,
  apiVersion: number,
): ResponseInputOf<'offsetFetch'> {
  const named = topics.map(({ name = '', partitions }) => ({ name, partitions }));
  if (errorCode === Errors.NONE || apiVersion >= ERROR_SINCE) return { topics: named, errorCode };
  const inEach = (asked.topics ?? []).map(({ name, partitionIndexes }) => ({
    name,
    partitions: partitionIndexes.map((partitionIndex) => ({
      partitionIndex,
      committedOffset: NO_OFFSET,
      committedLeaderEpoch: NO_EPOCH,
      metadata: '',
      errorCode,
    })),
  }));
  return { topics: inEach };
}
