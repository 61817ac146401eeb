// What all packages share. Start with ports.ts, the interfaces to the clock, the disk and the network. Logic is a state
// machine that machine.ts drives, or replicated-machine.ts if a log stores its state. Error codes and their texts:
// errors.ts. Addresses: address.ts. Backoffs: backoff-delay.ts. Deadlines: deadline-scheduler.ts. Framing of sockets:
// frame-reader.ts. Timestamps in a wrong unit: mistaken-time.ts. Headers of dead letters: dead-letter-headers.ts. Parts
// of a node that an error has stopped: stopped-parts.ts. Whether a stored position has missed a truncation or a
// tombstone: log-position.ts. The reports of topologies and connectors: status-report.ts. The depth of values:
// nesting.ts.
//
// configuration/  Each setting is a row of a table, with its default and bounds, as in log-settings.ts,
//                 topic-settings.ts and client-settings.ts. resolve-configuration.ts merges a node's file
//                 (properties.ts), its environment (environment.ts) and `--set`, and parse-setting.ts parses each
//                 value. Older names: setting-aliases.ts. Typos: unknown-setting.ts. Kafka's settings that have no
//                 effect: reason-without-effect.ts. Checks at the start: security-checks.ts, check-log-dirs.ts,
//                 check-remote-storage.ts. The SDK's settings: client-configuration.ts, check-options.ts,
//                 librdkafka-names.ts.
// memory/         memory-budget.ts divides a node's memory into pools (memory-pool.ts). Large requests wait for it in
//                 request-intake.ts, and response-account.ts counts unread responses. Defaults for small containers:
//                 fit-to-memory.ts.
// text/           Parsers of what users type: duration.ts, byte-size.ts, lists.ts, and name-filter.ts for patterns of
//                 names.
// io/             DNS lookups: host-resolver.ts. Settings files: settings-file.ts. Corrupt LMDB files:
//                 lmdb/find-corruption.ts.

export { addressesOf, isAddress, joinAddress, promisesTls, splitAddress } from './address.ts';
export { backoffDelay, exponentialBackoffMs, retryDelayMs } from './backoff-delay.ts';
export * from './configuration/index.ts';
export {
  describeOmission,
  errorTextOf,
  MISPLACED_RECORD,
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
export { FramePool, type FramePoolOptions, frameSize, releaseAll } from './frame-pool.ts';
export { type FrameError, FrameReader, type FrameTaker } from './frame-reader.ts';
export { getOrCreate } from './get-or-create.ts';
export * from './identity.ts';
export * from './ids.ts';
export * from './invariant.ts';
export * from './log-position.ts';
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
export { missingPart } from './missing-part.ts';
export { isInFuture, mistakenTime } from './mistaken-time.ts';
export { isStackOverflow, NESTING_MAX, TOO_DEEP } from './nesting.ts';
export type { Ports } from './node-ports.ts';
export * from './ports.ts';
export * from './regions.ts';
export * from './replica-map.ts';
export * from './replicated-machine.ts';
export { scatter } from './scatter.ts';
export * from './schemas-topic.ts';
export { Secret } from './secret.ts';
export { noMetrics, silentLogger } from './silent-ports.ts';
export { Slots } from './slots.ts';
export * from './start-refused.ts';
export * from './status-report.ts';
export { type PartStatus, type StoppedPart, StoppedParts } from './stopped-parts.ts';
export { abridged } from './text/abridged.ts';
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
export { topicNameError } from './topic-name-error.ts';
export * from './topic-partitions.ts';
export { unlessAborted } from './unless-aborted.ts';
export { unpooledCopy } from './unpooled-copy.ts';
