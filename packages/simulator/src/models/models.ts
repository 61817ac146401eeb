import { type Exploration, explore, type Limits } from './explore.ts';
import { FoundingModel } from './founding/founding-model.ts';
import { RaftModel } from './raft/raft-model.ts';
import { fourNodes, fourNodesShort, rivalChanges, staticQuorum, threeNodes } from './raft/raft-scenarios.ts';
import { ReplicationModel } from './replication/replication-model.ts';
import { SharesModel } from './shares/shares-model.ts';
import type { Plan } from './transactions/transaction-client.ts';
import { TransactionsModel } from './transactions/transactions-model.ts';

const bounds = { appended: 3, losses: 1 };

/**
 * The producers to model, each with two transactions: both of version 1, both of version 2, or one of each, with one
 * committed and one aborted. The last producer starts with an empty transaction.
 */
const plans: readonly (readonly Plan[])[] = [
  ...(
    [
      [1, 1],
      [2, 2],
      [1, 2],
    ] as const
  ).flatMap(([first, second]) =>
    [true, false].map((commits) => [
      { version: first, commits },
      { version: second, commits: !commits },
    ]),
  ),
  [
    { version: 2, commits: true, isEmpty: true },
    { version: 2, commits: true },
  ],
];

const searches = {
  raft: (limits: Limits) => explore(new RaftModel(staticQuorum), limits),
  'raft-three-nodes': (limits: Limits) => explore(new RaftModel(threeNodes), limits),
  'raft-four-nodes-short': (limits: Limits) => explore(new RaftModel(fourNodesShort), limits),
  'raft-rival-changes': (limits: Limits) => explore(new RaftModel(rivalChanges), limits),
  'raft-four-nodes': (limits: Limits) => explore(new RaftModel(fourNodes), limits),
  'founding-seeds': (limits: Limits) =>
    explore(new FoundingModel({ settings: 'seeds', quorumIds: 2, wipes: 2 }), limits),
  'founding-all': (limits: Limits) => explore(new FoundingModel({ settings: 'all', quorumIds: 2, wipes: 2 }), limits),
  'founding-majority': (limits: Limits) =>
    explore(new FoundingModel({ settings: 'majority', quorumIds: 2, wipes: 1 }), limits),
  replication: (limits: Limits) => explore(new ReplicationModel({ durability: 'fsync', ...bounds }), limits),
  'replication-page-cache': (limits: Limits) =>
    explore(new ReplicationModel({ durability: 'page-cache', ...bounds }), limits),
  transactions: (limits: Limits) => explore(new TransactionsModel(plans, [{ version: 2, commits: true }]), limits),
  shares: (limits: Limits) => explore(new SharesModel({ requests: 3, faults: 2 }), limits),
  'shares-four-requests': (limits: Limits) => explore(new SharesModel({ requests: 4, faults: 2 }), limits),
};

export type ModelName = keyof typeof searches;
export const modelNames = Object.keys(searches) as ModelName[];

/** The states that the long models need to try every path with one fault. */
export const LONG_MODEL_STATES = 500_000;
export const longModels: readonly ModelName[] = ['raft-rival-changes', 'raft-four-nodes', 'shares-four-requests'];

export function search(name: ModelName, limits: Limits): Exploration {
  return searches[name](limits);
}
