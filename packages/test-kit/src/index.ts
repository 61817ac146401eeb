export { SeededRandom } from './seeded-random.ts';
export { noMetrics, silentLogger } from './silent-ports.ts';
export { VirtualTime } from './virtual-time.ts';
