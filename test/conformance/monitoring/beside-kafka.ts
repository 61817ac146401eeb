import { runRuleTests, seriesName } from '../../kit/programs/promtool.ts';
import { dashboardQueries } from './queries.ts';

/** Matches the selectors of the names that Kafka's exporters use too. */
const SHARED_SELECTORS = /\b(up|(?:kafka|process|nodejs)_\w+)\{([^}]*)\}/g;

const MOLDAU = { cluster: 'moldau', job: 'streams', instance: 'moldau' };

/** Returns a growing series of the target for each of those selectors in a query. */
function seriesFor(query: string, target: Record<string, string>): string[] {
  const series = Array.from(query.matchAll(SHARED_SELECTORS), ([, name, matchers]) => {
    const required = Array.from(matchers!.matchAll(/(\w+)(?:=~"\.\+"|!="")/g), ([, label]) => [label, 'any']);
    return seriesName(name!, { ...Object.fromEntries(required), ...target });
  });
  return [...new Set(series)];
}

/**
 * Checks that each query has a result if Moldau reports its series under another job name, and none if Kafka reports them.
 * A node has either moldau_build_info or, if Prometheus drops that, the result of the recording rule.
 */
export async function checkDashboardsBesideKafka(): Promise<string> {
  const markers = (ofNode: string) =>
    [ofNode, 'moldau_cluster_coordinators_missing'].map((name) => seriesName(name, MOLDAU));
  const queries = dashboardQueries({ job: MOLDAU.job, instance: MOLDAU.instance }).filter(
    (query) => seriesFor(query, MOLDAU).length > 0,
  );
  const cases = [
    [MOLDAU, 'moldau_build_info'],
    [MOLDAU, 'moldau:node:info'],
    [{ ...MOLDAU, job: 'kafka' }, 'moldau_build_info'],
    [{ ...MOLDAU, instance: 'kafka' }, 'moldau_build_info'],
  ] as const;
  const tests = queries.flatMap((query) =>
    cases.map(([target, marker]) => ({
      interval: '15s',
      input_series: [...markers(marker), ...seriesFor(query, target)].map((series) => ({ series, values: '1+1x4' })),
      promql_expr_test: [
        {
          expr: `group(${query})`,
          eval_time: '1m',
          exp_samples: target === MOLDAU ? [{ labels: '{}', value: 1 }] : [],
        },
      ],
    })),
  );
  await runRuleTests('promtool', { tests });
  return `${queries.length} queries`;
}
