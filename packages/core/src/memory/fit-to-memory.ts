import { type Configuration, isGiven, overrideConfiguration } from '../configuration/configuration.ts';
import { MiB } from '../configuration/setting.ts';
import { CONTAINER_SHARE } from './memory-budget.ts';

/** The large buffers outside the budget. Each is allocated only while its feature is used. */
const FITTED = ['remote.log.cache.bytes', 'log.cleaner.dedupe.buffer.size'] as const;
/** Each keeps its default with 2 GiB. */
const MEMORY_SHARE = 1 / 16;
const BYTES_MIN = 4 * MiB;
/** The largest request is in memory twice, and the budget comes on top. This is the rest of a node. */
const BASE_BYTES = 192 * MiB;
const REQUEST_SHARE = 1 / 3;
const REQUEST_BYTES_MIN = 8 * MiB;

/**
 * Lowers the defaults that would not fit the memory of the process. If `memory.budget.bytes` is set, that memory is
 * taken to be at most the container for which this budget is the default.
 */
export function fitToMemory(configuration: Configuration, processLimitBytes: number): Configuration {
  const budgetBytes = configuration['memory.budget.bytes'] ?? Number.POSITIVE_INFINITY;
  const memoryBytes = Math.min(processLimitBytes, budgetBytes / CONTAINER_SHARE);
  const bytes = Math.max(Math.floor((memoryBytes * MEMORY_SHARE) / MiB) * MiB, BYTES_MIN);
  const requestBytes = Math.max(
    Math.floor(((processLimitBytes - BASE_BYTES) * REQUEST_SHARE) / MiB) * MiB,
    REQUEST_BYTES_MIN,
  );
  const fitted = [...FITTED.map((name) => [name, bytes] as const), ['socket.request.max.bytes', requestBytes] as const];
  const lowered = fitted.filter(([name, value]) => !isGiven(configuration, name) && value < configuration[name]);
  return lowered.length === 0 ? configuration : overrideConfiguration(configuration, Object.fromEntries(lowered));
}
