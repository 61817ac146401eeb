export { noMetrics, silentLogger } from '@moldau/core';
export { collectGarbage } from './io/collect-garbage.ts';
export { scaled, scaledStride, seedFailure, TEST_SCALE, testSeeds } from './io/test-size.ts';
export { SeededRandom } from './seeded-random.ts';
export { VirtualTime } from './virtual-time.ts';
export { WAIT } from './wait.ts';
