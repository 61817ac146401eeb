// The ports that a command needs without a node. Importing them does not load the rest of the server.
export { systemClock } from './clock.ts';
export { systemRandom } from './random.ts';
export { SystemTimers } from './timers.ts';
