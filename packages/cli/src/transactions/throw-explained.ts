import { MoldauError } from '@moldau/core';
import { CommandFailure } from '../command-failure.ts';

/** Returns a `catch` handler that turns a known transaction coordinator error into a CommandFailure with a remedy. */
export function throwExplained(transactionalId: string): (error: unknown) => never {
  return (error) => {
    if (!(error instanceof MoldauError)) throw error;
    if (error.error === 'TRANSACTIONAL_ID_NOT_FOUND')
      throw new CommandFailure('rejected', `no transactional id '${transactionalId}'; see moldau transactions list`);
    if (error.error === 'COORDINATOR_NOT_AVAILABLE')
      throw new CommandFailure(
        'failed',
        `the transaction coordinator of '${transactionalId}' is not available; run moldau doctor`,
      );
    throw error;
  };
}
