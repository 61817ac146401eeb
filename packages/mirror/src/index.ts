// Mirrors: a broker copies topics of another Kafka cluster with the same offsets. Start with admin/mirror-manager.ts
// and fetch/partition-copy.ts. The periodic sync has the controller create the topics. Each leader then fetches from
// the source and appends, and its followers replicate as usual. `moldau copy` is in copy/src/ instead.
//
// admin/   Create and alter: change-mirror.ts. Patterns: pattern-lists.ts. Conditions of a promotion:
//          promote-topics.ts, promotion-groups.ts. The source's ACLs: source-acls.ts.
// sync/    mirror-sync.ts runs the periodic work. Topics and their configs: topic-sync.ts. Group offsets:
//          group-sync.ts. Configs of share groups: share-configs.ts. State and lag: partition-status.ts,
//          mirror-gauges.ts.
// fetch/   source-fetcher.ts finds the source's leaders, and broker-fetcher.ts fetches from one. Which batches are
//          appended: source-batches.ts. A source that has diverged or was truncated: source-check.ts.
// source/  Connections to the source: mirror-sources.ts. Its stored credentials: stored-security.ts.
// verify/  `moldau mirror verify`: partition-verification.ts, log-comparison.ts. `moldau mirror resync`:
//          common-prefix.ts.

export {
  MirrorManager,
  type MirrorMethodName,
  type MirrorRequest,
  type MirrorResponse,
} from './admin/mirror-manager.ts';
export { MirrorFetchers } from './fetch/mirror-fetchers.ts';
export type { MirrorStatus } from './fetch/mirror-status.ts';
export { MirrorError } from './mirror-error.ts';
export type { MirrorGroups } from './mirror-host.ts';
export { MirrorSources } from './source/mirror-sources.ts';
