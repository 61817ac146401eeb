import { defineApi } from '../api.ts';
import { array, int16, string } from '../schema.ts';

/** Names the mechanism of a login. After version 0 its tokens travel in bare frames, after version 1 in SaslAuthenticate. */
export const saslHandshake = defineApi({
  key: 17,
  name: 'SaslHandshake',
  versions: [0, 1],
  request: { mechanism: string() },
  response: { errorCode: int16(), mechanisms: array(string()) },
});
