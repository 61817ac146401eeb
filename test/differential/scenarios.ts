import type { Scenario } from './scenario.ts';
import { apiVersions } from './scenarios/api-versions.ts';
import * as classicGroups from './scenarios/classic-groups.ts';
import * as cluster from './scenarios/cluster.ts';
import * as consumerGroups from './scenarios/consumer-groups.ts';
import { fetch } from './scenarios/fetch.ts';
import * as groupOffsets from './scenarios/group-offsets.ts';
import * as groups from './scenarios/groups.ts';
import { listOffsets } from './scenarios/list-offsets.ts';
import { metadata } from './scenarios/metadata.ts';
import * as partitions from './scenarios/partitions.ts';
import { produce } from './scenarios/produce.ts';
import { saslScenarios } from './scenarios/sasl.ts';
import { securityScenarios } from './scenarios/security.ts';
import * as settings from './scenarios/settings.ts';
import * as shareGroups from './scenarios/share-groups.ts';
import * as shareSessions from './scenarios/share-sessions.ts';
import * as topics from './scenarios/topics.ts';
import * as transactions from './scenarios/transactions.ts';
import * as voters from './scenarios/voters.ts';

/**
 * The cases of each API. Groups and transactions come last, because they add internal topics to every topic listing.
 */
export const scenarios: readonly Scenario[] = [
  produce,
  fetch,
  listOffsets,
  metadata,
  apiVersions,
  ...saslScenarios,
  ...securityScenarios,
  ...[
    topics,
    partitions,
    settings,
    cluster,
    voters,
    groups,
    groupOffsets,
    classicGroups,
    consumerGroups,
    transactions,
    shareGroups,
    shareSessions,
  ].flatMap((file) => Object.values(file)),
];
