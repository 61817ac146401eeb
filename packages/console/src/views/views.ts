import { partitionName } from '@moldau/core';
import type { Views } from '@moldau/operations';
import { brokerRows, clusterSummary } from '../api/cluster.ts';
import { authorizeAnyGroup, groupRows } from '../api/groups.ts';
import { reassignmentRows } from '../api/reassignments.ts';
import { brokerStats } from '../cache/node-stats.ts';
import { visibleCluster } from '../cache/visible-cluster.ts';
import { glassView } from '../glass/glass-view.ts';
import { type Sampled, sampledView } from './sampled-view.ts';
import type { View } from './view.ts';

function sampled<Name extends keyof Views>(name: Name, view: Omit<Sampled<Views[Name]>, 'name'>): View {
  return sampledView({ name, ...view });
}

/** All views of `GET live`. */
// biome-ignore format: a row for each view
export const views: readonly View[] = [
  sampled('cluster', { needs: 'describe', everyMs: 250, keyOf: () => 'cluster', rows: async (context) => [await clusterSummary(context)] }),
  sampled('brokers', { needs: 'describe', everyMs: 250, keyOf: ({ id }) => String(id), rows: brokerRows }),
  sampled('figures', { needs: 'describe', everyMs: 1000, keyOf: ({ id }) => String(id), rows: ({ node }) => brokerStats(node) }),
  sampled('topics', { needs: 'own', everyMs: 250, keyOf: ({ name }) => name, rows: async (context) => (await visibleCluster(context)).topics }),
  sampled('groups', { needs: 'own', admit: authorizeAnyGroup, everyMs: 2000, keyOf: ({ group }) => group, rows: (context) => groupRows(context).then(({ groups, silent }) => ({ rows: groups, silent })) }),
  sampled('reassignments', { needs: 'describe', everyMs: 1000, keyOf: partitionName, rows: reassignmentRows }),
  glassView,
];
