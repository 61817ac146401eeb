import { WrongGroupTypeError } from '@moldau/client';
import { MoldauError } from '@moldau/core';
import { shellWord } from '@moldau/operations/terminal';
import { CommandFailure } from '../command-failure.ts';
import { throwExplained } from '../groups/explain-group-error.ts';

export function hasWorkers(group: string): CommandFailure {
  const hint = `moldau queues describe ${shellWord(group)} names them`;
  return new CommandFailure('rejected', `queue '${group}' has workers; stop them first (${hint})`);
}

/** Returns a `catch` handler that turns a known error of a queue into a CommandFailure. */
export function throwExplainedForQueue(group: string): (error: unknown) => never {
  return (error) => {
    if (!(error instanceof MoldauError)) throw error;
    const word = shellWord(group);
    if (error.error === 'NON_EMPTY_GROUP') throw hasWorkers(group);
    if (error.error !== 'GROUP_ID_NOT_FOUND') return throwExplained({ protocol: 'moldau' }, group)(error);
    throw new CommandFailure(
      'rejected',
      error instanceof WrongGroupTypeError
        ? `'${group}' is a consumer group, not a queue; use moldau groups for it, and give the queue another id`
        : `no queue '${group}'; see moldau queues list, or run moldau queues create ${word} --topic TOPIC`,
    );
  };
}
