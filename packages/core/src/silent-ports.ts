import type { Logger, Metrics } from './ports.ts';

export const silentLogger: Logger = { debug() {}, info() {}, warn() {}, error() {}, child: () => silentLogger };

export const noMetrics: Metrics = { count() {}, duration() {}, gauge: () => () => {} };
