import type { GroupCallName, GroupCalls } from '@moldau/coordinator';
import type { ErrorCode } from '@moldau/core';
import { mayDescribe } from '@moldau/metadata';
import type { GroupCaller } from '../../coordination/groups/group-coordinator.ts';
import type { RequestContext } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';

type GroupAnswer<Name extends GroupCallName> = GroupCalls[Name]['response'] | ErrorCode;

/** The client as group coordinators know it. */
export function groupCaller({
  by,
  apiVersion,
  hearing,
}: Pick<RequestContext, 'by' | 'apiVersion' | 'hearing'>): GroupCaller {
  const host = by.remoteAddress.slice(0, by.remoteAddress.lastIndexOf(':')).replace(/^\[(.*)\]$/, '$1');
  const sees = hearing && ((topic: string) => mayDescribe(hearing, topic));
  const client = {
    clientId: by.clientId ?? '',
    host: `/${host}`,
    connection: by.connection,
    sees,
    reconnectsPromptly: by.reconnectsPromptly,
    excludesInternalTopics: by.protocol === 'grpc',
  };
  return { version: apiVersion, client };
}

/** Asks the coordinator of one group. `done` gets the error of a coordinator that is not here or not ready. */
export function askGroup<Name extends Exclude<GroupCallName, 'listGroups'>>(
  { groups }: Pick<ApiBroker, 'groups'>,
  type: Name,
  request: GroupCalls[Name]['request'],
  context: RequestContext,
  done: (answer: GroupAnswer<Name>, message?: string) => void,
): void {
  groups.ask(type, request, groupCaller(context), context.later(done));
}

/** The same for several groups at once, with the answers in the order of the questions. */
export function askGroups<Name extends Exclude<GroupCallName, 'listGroups'>>(
  broker: Pick<ApiBroker, 'groups'>,
  type: Name,
  requests: readonly GroupCalls[Name]['request'][],
  context: RequestContext,
  done: (answers: readonly GroupAnswer<Name>[]) => void,
): void {
  const answers: GroupAnswer<Name>[] = [];
  let waitedFor = requests.length;
  if (waitedFor === 0) return done(answers);
  for (const [index, request] of requests.entries())
    askGroup(broker, type, request, context, (answer) => {
      answers[index] = answer;
      waitedFor--;
      if (waitedFor === 0) done(answers);
    });
}
