import { testSecurityTimeouts } from './timeout-suite.ts';

testSecurityTimeouts({}, 10_000);
