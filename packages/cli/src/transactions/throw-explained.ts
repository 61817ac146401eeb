import { MoldauError } from '@moldau/core';
import { CommandFailure } from '../command-failure.ts';

/** Returns a `catch` handler that turns a known transaction coordinator error into a CommandFailure with a remedy. */
export function throwExplained(transactionalId: string): (error: unknown) => never {
  return (error) => {
    if (!(error instanceof MoldauError)) throw error;
    if (error.error === 'TRANSACTIONAL_ID_NOT_FOUND')
      throw new CommandFailure(
        'rejected',
        `no transactional id '${transactionalId}'; moldau transactions list names all`,
      );
    if (error.error === 'COORDINATOR_NOT_AVAILABLE')
      throw new CommandFailure(
        'failed',
        `nobody coordinates '${transactionalId}' at the moment; moldau doctor tells which brokers are missing`,
      );
    throw error;
  };
}
