import type { KafkaOptions, KnownOptions } from './kafka-options.ts';

/** How a tool reaches the cluster, in the terms of `moldau`'s options. */
export interface Connection {
  readonly bootstrap: string | undefined;
  readonly config: string | undefined;
}

/** For what no single `moldau` command does. Resolves to the exit code, if that is not 0. */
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
