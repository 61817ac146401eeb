export { addressesOf, isAddress, joinAddress, promisesTls, splitAddress, withoutListenerName } from './address.ts';
export { backoffDelay, exponentialBackoffMs, retryDelayMs } from './backoff-delay.ts';
export * from './configuration/index.ts';
export {
  describeOmission,
  errorTextOf,
  namesOrigin,
  originOf,
  queueOf,
  redriveGroup,
  redrivenRecord,
  timesRedriven,
} from './dead-letter-headers.ts';
export { type CoalescedTask, DeadlineScheduler, type IterationTask } from './deadline-scheduler.ts';
export { deliverBytes } from './deliver-bytes.ts';
export { distinctBy } from './distinct-by.ts';
export { errorFields } from './error-fields.ts';
export * from './errors.ts';
export { firstIndex } from './first-index.ts';
export { FramePool, type FramePoolOptions, releaseAll } from './frame-pool.ts';
export { type FrameError, FrameReader, type FrameTaker } from './frame-reader.ts';
export { getOrCreate } from './get-or-create.ts';
export * from './identity.ts';
export * from './ids.ts';
export * from './invariant.ts';
export { maxOf, minOf, pushAll, totalLength } from './long-lists.ts';
export * from './long-strings.ts';
export { isLoopback } from './loopback.ts';
export * from './machine.ts';
export { mapConcurrently } from './map-concurrently.ts';
export { fitToMemory } from './memory/fit-to-memory.ts';
export { MemoryBudget, type MemoryShares, memoryBudgetBytes, memoryShares } from './memory/memory-budget.ts';
export { countBoundReached, MemoryPool, type MemoryWait } from './memory/memory-pool.ts';
export { handOver, RequestIntake } from './memory/request-intake.ts';
export { ResponseAccount, type ResponseMemory } from './memory/response-account.ts';
export { INSTALL_PARTS, missingPart } from './missing-part.ts';
export { isInFuture, mistakenTime } from './mistaken-time.ts';
export type { Ports } from './node-ports.ts';
export * from './ports.ts';
export * from './regions.ts';
export * from './replica-map.ts';
export * from './replicated-machine.ts';
export * from './schemas-topic.ts';
export { Secret } from './secret.ts';
export { noMetrics, silentLogger } from './silent-ports.ts';
export { Slots } from './slots.ts';
export * from './start-refused.ts';
export { type PartStatus, type StoppedPart, StoppedParts } from './stopped-parts.ts';
export { counted } from './text/counted.ts';
export { type DecodedText, decodeText } from './text/decode-text.ts';
export * from './text/index.ts';
export { droppedPatterns, NameFilter } from './text/name-filter.ts';
export { NamePattern } from './text/name-pattern.ts';
export * from './text/pattern-mistakes.ts';
export { PatternSyntaxError } from './text/pattern-syntax.ts';
export { instantAfter, NEVER, runAfter, sleep, type TimePorts, watchProgress, within } from './time.ts';
export { TimeHeap } from './time-heap.ts';
export type { Expiring, WheelEntry } from './timing-wheel.ts';
export * from './topic-partitions.ts';
export { unlessAborted } from './unless-aborted.ts';
export { unpooledCopy } from './unpooled-copy.ts';
