import type { KafkaOptions, KnownOptions } from './kafka-options.ts';

/** How a tool reaches the cluster, in the terms of `moldau`'s options. */
export interface Connection {
  readonly bootstrap: string | undefined;
  readonly config: string | undefined;
}

/** Implements an action that no single `moldau` command covers. May resolve to an exit code. */
export type Action = (connection: Connection) => Promise<unknown>;

/** One of Kafka's tools. */
export interface Tool extends KnownOptions {
  /** Returns a `moldau` command line without the connection's options, or an action. Throws a CommandFailure. */
  translate(given: KafkaOptions): readonly string[] | Action;
}

export function connectionWords({ bootstrap, config }: Connection): string[] {
  return [
    ...(bootstrap === undefined ? [] : ['--bootstrap', bootstrap]),
    ...(config === undefined ? [] : ['--config', config]),
  ];
}
