import { MoldauError } from '@moldau/core';
import { shellWord } from '@moldau/operations/terminal';
import { type HasProtocol, outageHint } from '../client/moldau-only.ts';
import { CommandFailure } from '../command-failure.ts';

/** Returns the message for a group error, with the remedy if one is known. */
export function explainGroupError(
  cluster: HasProtocol,
  group: string,
  { error, message }: Pick<MoldauError, 'error' | 'message'>,
): string {
  switch (error) {
    case 'GROUP_ID_NOT_FOUND':
      return `no group '${group}'; see moldau groups list`;
    case 'NON_EMPTY_GROUP':
    case 'GROUP_SUBSCRIBED_TO_TOPIC':
    case 'UNKNOWN_MEMBER_ID':
      return `group '${group}' has members; stop its consumers first (moldau groups describe ${shellWord(group)} --members names them)`;
    case 'POLICY_VIOLATION':
      if (!message.includes('dead letters')) return message;
      return `failed records of queue '${group}' still wait for their dead letters, and moldau queues describe ${shellWord(group)} says why; add --discard-dead-letters to drop them`;
    case 'COORDINATOR_LOAD_IN_PROGRESS':
    case 'COORDINATOR_NOT_AVAILABLE':
    case 'NOT_COORDINATOR':
      return `the coordinator of group '${group}' is not available; ${outageHint(cluster)}`;
    default:
      return message;
  }
}

/** The failure of a command for consumer groups that was given a share group. */
export function isQueue(cluster: HasProtocol, group: string, command: string): CommandFailure {
  return new CommandFailure('rejected', `'${group}' is a queue; use ${queueCommand(cluster, group, command)}`);
}

export function queueCommand({ protocol }: HasProtocol, group: string, command: string): string {
  return protocol === 'kafka' ? 'kafka-share-groups.sh' : `moldau queues ${command} ${shellWord(group)}`;
}

/** Returns a `catch` handler that turns a known group error into a CommandFailure. */
export function throwExplained(cluster: HasProtocol, group: string): (error: unknown) => never {
  return (error) => {
    const message = error instanceof MoldauError ? explainGroupError(cluster, group, error) : undefined;
    if (message === undefined || message === (error as Error).message) throw error;
    throw new CommandFailure((error as MoldauError).retriable ? 'failed' : 'rejected', message);
  };
}
