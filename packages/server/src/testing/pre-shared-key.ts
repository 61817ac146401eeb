const psk = Buffer.alloc(32, 7);

/** TLS options for both sides of a test connection, with a pre-shared key instead of a certificate. */
export const SHARED_KEY = {
  ciphers: 'PSK-AES128-GCM-SHA256',
  maxVersion: 'TLSv1.2',
  checkServerIdentity: () => undefined,
  // The server's callback receives its socket and returns the key. The client's also returns its identity.
  pskCallback: ((socket: unknown) => (socket instanceof Object ? psk : { psk, identity: 'test' })) as never,
} as const;
