// Support for this repository's unit tests. Start with virtual-time.ts, a clock and timers that a test passes to the
// logic and then advances. Random numbers: seeded-random.ts. The limit of a wait in real time: wait.ts. The number of
// cases under `TEST_SCALE`: io/test-size.ts. Clusters of real processes are in test/kit/.

export { noMetrics, silentLogger } from '@moldau/core';
export { collectGarbage } from './io/collect-garbage.ts';
export { scaled, scaledStride, seedFailure, TEST_SCALE, testSeeds } from './io/test-size.ts';
export { SeededRandom } from './seeded-random.ts';
export { VirtualTime } from './virtual-time.ts';
export { WAIT } from './wait.ts';
