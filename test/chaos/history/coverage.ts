import type { IndexedHistory } from './indexed-history.ts';

/** How much of each activity a round needs from each kind of client before a clean history means anything. */
const MINIMUMS = {
  'plain records': 200,
  'committed transactions': 10,
  'aborted transactions': 2,
  'copied records': 100,
  'aborted copies': 1,
  'records read in groups': 100,
  'records read without a group': 100,
  'offset commits': 3,
  'new partitions written': 1,
} as const;

type Activity = keyof typeof MINIMUMS;
export type Coverage = Record<Activity, number>;

/** Counts what the clients whose names begin with `prefix` achieved. */
export function measureCoverage(history: IndexedHistory, prefix: string, newPartitions: ReadonlySet<string>): Coverage {
  const sends = [...history.sends.values()].filter(({ client }) => client.startsWith(prefix));
  const committed = sends.filter((send) => history.outcomeOf(send) === 'committed');
  const aborted = sends.filter((send) => history.outcomeOf(send) === 'aborted');
  const abortedInLog = aborted.filter(({ value }) => history.acks.has(value));
  const transactional = committed.filter(({ transaction }) => transaction !== undefined);
  const coverage: Coverage = {
    'plain records': committed.length - transactional.length,
    'committed transactions': new Set(transactional.map(({ transaction }) => transaction)).size,
    'aborted transactions': new Set(abortedInLog.map(({ transaction }) => transaction)).size,
    'copied records': committed.filter(({ copyOf }) => copyOf !== undefined).length,
    'aborted copies': aborted.filter(({ copyOf }) => copyOf !== undefined).length,
    'records read in groups': 0,
    'records read without a group': 0,
    'offset commits': 0,
    'new partitions written': new Set(transactional.map(({ partition }) => partition)).intersection(newPartitions).size,
  };
  for (const event of history.events) {
    if (event.type === 'commit' && event.client.startsWith(prefix)) coverage['offset commits']++;
    if (event.type === 'poll' && event.client.startsWith(prefix))
      coverage[event.group === undefined ? 'records read without a group' : 'records read in groups'] +=
        event.records.length;
  }
  return coverage;
}

/** The activities of which there was too little. */
export function shortfalls(coverage: Coverage): string[] {
  return (Object.keys(MINIMUMS) as Activity[])
    .filter((activity) => coverage[activity] < MINIMUMS[activity])
    .map((activity) => `${coverage[activity]} ${activity} (${MINIMUMS[activity]} needed)`);
}
