export { noMetrics, silentLogger } from '@moldau/core';
export { SeededRandom } from './seeded-random.ts';
export { VirtualTime } from './virtual-time.ts';
export { WAIT } from './wait.ts';
