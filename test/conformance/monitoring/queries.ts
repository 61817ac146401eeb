import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { MONITORING, type Prometheus } from './prometheus.ts';

interface Dashboard {
  readonly templating: { readonly list: readonly { name: string; type: string; query: string; allValue?: string }[] };
  readonly panels: readonly { readonly targets: readonly { readonly expr: string }[] }[];
}

/**
 * Returns the queries that Grafana sends when a dashboard opens: those of its variables, and of its panels with "All".
 * Grafana fills the hidden variables from their queries, and `hidden` stands in for that.
 */
export function dashboardQueries(hidden: { job: string; instance: string }): string[] {
  return globSync(join(MONITORING, 'grafana/*.json')).flatMap((path) => {
    const { templating, panels } = JSON.parse(readFileSync(path, 'utf8')) as Dashboard;
    const variables = templating.list.filter(({ type }) => type === 'query');
    const values = new Map([
      ['__rate_interval', '1m'],
      ...variables.map(({ name, allValue }) => [name, allValue ?? 'moldau'] as const),
      ...Object.entries(hidden),
    ]);
    const choices = variables.map(({ query }) => query.replace(/^label_values\((.*)\}, (\w+)\)$/, '$1,$2!=""}'));
    return [...choices, ...panels.flatMap(({ targets }) => targets.map(({ expr }) => expr))].map((query) =>
      query.replaceAll(/\$(\w+)/g, (unknown, name) => values.get(name) ?? unknown),
    );
  });
}

export interface AlertRule {
  readonly name: string;
  readonly query: string;
  readonly health: string;
  readonly state: string;
}

/** Returns the alert rules that Prometheus has loaded. */
export async function alertRules(prometheus: Prometheus): Promise<AlertRule[]> {
  return (await prometheus.call<{ groups: { rules: AlertRule[] }[] }>('rules')).groups.flatMap(({ rules }) => rules);
}

/** Returns the selectors that the alerts use. An alert on a series that does not exist would never fire. */
export function alertInputs(rules: readonly AlertRule[]): string[] {
  const selectors = /\b(?:up|(?:kafka|moldau|process|nodejs)_\w+)\b(?:\{[^}]*\})?/g;
  return [...new Set(rules.flatMap(({ query }) => query.match(selectors) ?? []))];
}

/** Throws if any query returns no numeric value. */
export async function noneIsEmpty(prometheus: Prometheus, queries: readonly string[]): Promise<true> {
  const empty: string[] = [];
  for (const query of queries)
    if ((await prometheus.query(query)).every(({ value }) => value[1] === 'NaN')) empty.push(query);
  if (empty.length > 0) throw new Error(`${empty.length} are empty: ${empty.join('; ')}`);
  return true;
}
