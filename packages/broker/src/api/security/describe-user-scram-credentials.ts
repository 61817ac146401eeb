import { Errors } from '@moldau/core';
import { scramMechanisms } from '@moldau/security';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';

/** Returns the mechanisms and iteration counts of users, but never a salt or key (W14). */
export function describeUserScramCredentials({ image }: ApiBroker): ApiHandler<'describeUserScramCredentials'> {
  return apiHandler('describeUserScramCredentials', ({ users }, _context, reply) => {
    const names = users?.length ? users.map(({ name }) => name) : image.credentials.users();
    const requested = Map.groupBy(names, (name) => name);
    const results = Array.from(requested, ([user, { length: times }]) => {
      const userError = (errorCode: number, errorMessage: string) => ({
        user,
        errorCode,
        errorMessage,
        credentialInfos: [],
      });
      if (times > 1) return userError(Errors.DUPLICATE_RESOURCE, 'the user is named twice in one request');
      const credentialInfos = image.credentials
        .of(user)
        .map(({ mechanism, iterations }) => ({ mechanism: scramMechanisms[mechanism].code, iterations }));
      if (credentialInfos.length === 0) return userError(Errors.RESOURCE_NOT_FOUND, 'the user has no SCRAM credential');
      return { user, errorCode: Errors.NONE, errorMessage: '', credentialInfos };
    });
    reply({ throttleTimeMs: 0, errorCode: Errors.NONE, errorMessage: '', results });
  });
}
