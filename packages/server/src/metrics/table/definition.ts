/** One row of the metric table. */
export interface MetricDefinition {
  readonly type: 'counter' | 'gauge' | 'histogram';
  /** The `# HELP` line, and the description in docs/reference/metrics.md. */
  readonly help: string;
  /** The label names, without the `le` label of a histogram. */
  readonly labels: readonly string[];
  /** For a deprecated metric, the name under which the same values are exported too. */
  readonly replacedBy?: string;
}

export type MetricDefinitions = Readonly<Record<string, MetricDefinition>>;

export function counter(help: string, labels: readonly string[] = []): MetricDefinition {
  return { type: 'counter', help, labels };
}

export function gauge(help: string, labels: readonly string[] = []): MetricDefinition {
  return { type: 'gauge', help, labels };
}

export function histogram(help: string, labels: readonly string[] = []): MetricDefinition {
  return { type: 'histogram', help, labels };
}
