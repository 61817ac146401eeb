import { defineApi } from '../api.ts';
import { array, int8, int16, int32, string } from '../schema.ts';

/** Lists the SCRAM mechanisms for which users have credentials. If no user is named, it lists all (KIP-554). */
export const describeUserScramCredentials = defineApi({
  key: 50,
  name: 'DescribeUserScramCredentials',
  versions: [0, 0],
  flexibleFrom: 0,
  request: { users: array({ name: string() }, { nullable: true }) },
  response: {
    throttleTimeMs: int32(),
    errorCode: int16(),
    errorMessage: string({ nullable: true }),
    results: array({
      user: string(),
      errorCode: int16(),
      errorMessage: string({ nullable: true }),
      credentialInfos: array({ mechanism: int8(), iterations: int32() }),
    }),
  },
});
