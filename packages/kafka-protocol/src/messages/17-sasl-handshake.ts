import { defineApi } from '../api.ts';
import { array, int16, string } from '../schema.ts';

/**
 * Selects the SASL mechanism. With version 0 the tokens follow as raw frames, and with version 1 in SaslAuthenticate.
 */
export const saslHandshake = defineApi({
  key: 17,
  name: 'SaslHandshake',
  versions: [0, 1],
  request: { mechanism: string() },
  response: { errorCode: int16(), mechanisms: array(string()) },
});
