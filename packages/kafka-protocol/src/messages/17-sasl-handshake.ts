import { defineApi } from '../api.ts';
import { array, int16, string } from '../schema.ts';

/** Selects the SASL mechanism. Tokens then follow in raw frames after version 0, and in SaslAuthenticate after 1. */
export const saslHandshake = defineApi({
  key: 17,
  name: 'SaslHandshake',
  versions: [0, 1],
  request: { mechanism: string() },
  response: { errorCode: int16(), mechanisms: array(string()) },
});
