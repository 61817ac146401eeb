// The start of a program that `ApplicationProcesses` runs.
import { type Cluster, type ConnectOptions, connect } from '@moldau/client';
import { printLine } from '../../kit/programs/print-line.ts';

const [bootstrap, clientId, spec] = process.argv.slice(2) as [string, string, string];

export function applicationSpec<Spec>(): Spec {
  return JSON.parse(spec) as Spec;
}

export function log({ err }: { err?: Error }, message: string): void {
  printLine(`${new Date().toISOString()} ${message}${err ? `: ${err.message}` : ''}`);
}

export function connectApplication(sdk = { connect }): Promise<Cluster> {
  const { credentials } = applicationSpec<{ credentials?: ConnectOptions }>();
  const logger = { debug() {}, info: log, warn: log, error: log };
  return sdk.connect({ ...credentials, bootstrap: bootstrap.split(','), clientId, logger });
}
