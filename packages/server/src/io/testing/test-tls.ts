const psk = Buffer.alloc(32, 7);

/** For tests: options of both sides of TLS, with a key that they share in the place of a certificate. */
export const SHARED_KEY = {
  ciphers: 'PSK-AES128-GCM-SHA256',
  maxVersion: 'TLSv1.2',
  checkServerIdentity: () => undefined,
  // A server is asked with its socket and answers the key; a client answers its name too.
  pskCallback: ((asker: unknown) => (asker instanceof Object ? psk : { psk, identity: 'test' })) as never,
} as const;
