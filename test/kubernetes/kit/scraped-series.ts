import { seriesName } from '../../kit/programs/promtool.ts';

/** A target responds, fails its scrapes, or is absent, as a Pending pod is. */
export type State = 'up' | 'down' | 'absent';

/** The state of a target at each scrape. */
export type History = readonly State[];

/** The series of a target, each with its value or with a function of the scrape's number. */
export type Metrics = Readonly<Record<string, number | ((scrape: number) => number)>>;

/** An entry of `input_series` in a test file of promtool. */
export interface InputSeries {
  readonly series: string;
  readonly values: string;
}

export function history(...phases: readonly (readonly [State, scrapes: number])[]): History {
  return phases.flatMap(([state, scrapes]) => new Array<State>(scrapes).fill(state));
}

/** Returns what Prometheus stores for a target, with the marker that ends a series when it disappears. */
export function target(labels: Record<string, string>, states: History, metrics: Metrics = {}): InputSeries[] {
  const series = (name: string, values: readonly (number | undefined)[]) => ({
    series: seriesName(name, labels),
    values: values.map((value, scrape) => value ?? (values[scrape - 1] === undefined ? '_' : 'stale')).join(' '),
  });
  const reported = Object.entries(metrics).map(([name, value]) => {
    const valueAt = typeof value === 'number' ? () => value : value;
    const values = states.map((state, scrape) => (state === 'up' ? valueAt(scrape) : undefined));
    return series(name, values);
  });
  const up = states.map((state) => ({ up: 1, down: 0, absent: undefined })[state]);
  return [series('up', up), ...reported];
}

interface ClusterOptions {
  readonly job?: string;
  /** What pod 0 reports on /metrics and on /metrics/cluster, beyond the series of a healthy cluster. */
  readonly node?: Metrics;
  readonly offsets?: Metrics;
}

/** Returns the series of a Moldau cluster, with the labels of the chart's ServiceMonitor. Pod 0 is the controller and reports the offsets. */
export function moldauCluster(cluster: string, pods: readonly History[], options: ClusterOptions = {}): InputSeries[] {
  const { job = 'moldau', node, offsets } = options;
  const ofCluster = { cluster, job: `${job}-cluster` };
  const [, ...clusterSeries] = target({ ...ofCluster, instance: cluster }, pods[0]!, {
    kafka_brokers: pods.length,
    moldau_cluster_coordinators_missing: 0,
    ...offsets,
  });
  const podSeries = pods.flatMap((states, id) => {
    const pod = { instance: `moldau-${id}`, node: String(id) };
    const metrics = {
      moldau_build_info: 1,
      kafka_controller_kafkacontroller_activecontrollercount: Number(id === 0),
      ...(id === 0 && node),
    };
    return [...target({ cluster, job, ...pod }, states, metrics), ...target({ ...ofCluster, ...pod }, states)];
  });
  return [...clusterSeries, ...podSeries];
}
