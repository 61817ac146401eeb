import type { Views } from '@moldau/operations';
import { brokerRows, clusterSummary } from '../api/cluster.ts';
import { demandSomeGroup, groupRows } from '../api/groups.ts';
import { moveRows } from '../api/moves.ts';
import { glassView } from '../glass/glass-view.ts';
import { brokerFigures } from '../memory/node-figures.ts';
import { seenCluster } from '../memory/seen-cluster.ts';
import { type Sampled, sampledView } from './sampled-view.ts';
import type { View } from './view.ts';

function sampled<Name extends keyof Views>(name: Name, view: Omit<Sampled<Views[Name]>, 'name'>): View {
  return sampledView({ name, ...view });
}

/** All that `GET live` can follow. */
// biome-ignore format: a row for each view
export const views: readonly View[] = [
  sampled('cluster', { needs: 'describe', everyMs: 250, keyOf: () => 'cluster', rows: async (looking) => [await clusterSummary(looking)] }),
  sampled('brokers', { needs: 'describe', everyMs: 250, keyOf: ({ id }) => String(id), rows: brokerRows }),
  sampled('figures', { needs: 'describe', everyMs: 1000, keyOf: ({ id }) => String(id), rows: ({ node }) => brokerFigures(node) }),
  sampled('topics', { needs: 'own', everyMs: 250, keyOf: ({ name }) => name, rows: async (looking) => (await seenCluster(looking)).topics }),
  sampled('groups', { needs: 'own', admit: demandSomeGroup, everyMs: 2000, keyOf: ({ group }) => group, rows: async (looking) => (await groupRows(looking)).groups }),
  sampled('reassignments', { needs: 'describe', everyMs: 1000, keyOf: ({ topic, partition }) => `${topic}-${partition}`, rows: moveRows }),
  glassView,
];
