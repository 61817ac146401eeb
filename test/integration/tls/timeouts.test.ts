import { testSecurityTimeouts } from './timeout-suite.ts';

const DEADLINE_MS = 3000;

testSecurityTimeouts(
  { handshakeMs: DEADLINE_MS, authenticationTimeoutMs: DEADLINE_MS, certificatePollMs: 100 },
  DEADLINE_MS,
);
