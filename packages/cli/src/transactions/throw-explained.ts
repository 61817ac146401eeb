import { MoldauError } from '@moldau/core';
import { type HasProtocol, outageHint } from '../client/moldau-only.ts';
import { CommandFailure } from '../command-failure.ts';

/** Returns a `catch` handler that turns a known transaction coordinator error into a CommandFailure with a remedy. */
export function throwExplained(cluster: HasProtocol, transactionalId: string): (error: unknown) => never {
  return (error) => {
    if (!(error instanceof MoldauError)) throw error;
    if (error.error === 'TRANSACTIONAL_ID_NOT_FOUND')
      throw new CommandFailure('rejected', `no transactional id '${transactionalId}'; see moldau transactions list`);
    if (error.error === 'COORDINATOR_NOT_AVAILABLE')
      throw new CommandFailure(
        'failed',
        `the transaction coordinator of '${transactionalId}' is not available; ${outageHint(cluster)}`,
      );
    throw error;
  };
}
