import type { Cluster } from '@moldau/client';
import type { Logger, Transport } from '@moldau/core';
import type { PeerAccess } from '@moldau/server/io';
import { CommandFailure } from '../command-failure.ts';
import { printNotice } from '../terminal/print.ts';
import { type ConnectArguments, connectMoldau, connectOptions } from './connect-options.ts';
import type { MoldauFeature } from './moldau-only.ts';

export const asNodeOption = {
  'as-node': {
    type: 'string',
    describe: "Connect to the peer port with the address and credentials in this node's .properties file",
    group: 'Connection options:',
  },
} as const;

/** The options of a command that calls only the `Operations` service. */
export const operatorOptions = { ...connectOptions, ...asNodeOption } as const;

export interface OperatorArguments extends ConnectArguments {
  readonly asNode?: string | undefined;
}

const TIMEOUT_MS = 15_000;
const DISCOVER_MS = 3000;

const warnings: Logger = {
  debug() {},
  info() {},
  warn: (message) => printNotice(`warning: ${message}`),
  error: (message) => printNotice(`warning: ${message}`),
  child: () => warnings,
};

export function checkAsNodeAlone({ bootstrap, protocol, dir, user, config, commandConfig }: ConnectArguments): void {
  if ((bootstrap ?? protocol ?? dir ?? user ?? config ?? commandConfig) === undefined) return;
  const message = "--as-node takes the address and credentials from the node's file; omit the other connection options";
  throw new CommandFailure('usage', message);
}

/** Reads a node's settings as `moldau server FILE` does. Throws a CommandFailure if they are invalid. */
export async function openAsNode(file: string): Promise<PeerAccess> {
  const [{ resolveConfiguration }, { configurationSources, PeerAccess }] = await Promise.all([
    import('@moldau/core'),
    import('@moldau/server/io'),
  ]);
  try {
    const { configuration, errors } = resolveConfiguration(configurationSources({ file, sets: [] }, process.env));
    if (errors.length > 0) throw new CommandFailure('rejected', errors);
    return await PeerAccess.open(configuration, warnings);
  } catch (error) {
    throw error instanceof CommandFailure ? error : new CommandFailure('rejected', (error as Error).message);
  }
}

/**
 * Connects as a client, or with `--as-node` as a node. A peer port serves only the `Operations` service of the SDK, so
 * the caller must use no other admin methods.
 */
export async function connectOperator(feature: MoldauFeature, args: OperatorArguments): Promise<Cluster> {
  if (args.asNode === undefined) return connectMoldau(feature, args);
  checkAsNodeAlone(args);
  const [{ Cluster }, access] = await Promise.all([import('@moldau/client'), openAsNode(args.asNode)]);
  const transport = await checkedTransport(access).catch((error) => {
    access.close();
    throw error;
  });
  const { clock, timers, random, knownAddresses: bootstrap } = access;
  return new Cluster(
    { bootstrap, defaultApiTimeoutMs: TIMEOUT_MS },
    { transport, clock, timers, random },
    access.close,
  );
}

/**
 * A node with these settings would not start in a cluster of another id, so a command must not act there either. A node
 * that is silent now is checked before it gets its first request.
 */
async function checkedTransport(access: PeerAccess): Promise<Transport> {
  const given = access.configuration['cluster.id'];
  if (!given) return access.transport;
  const { CONFLICT_HINT, OneClusterTransport } = await import('./one-cluster-transport.ts');
  const transport = new OneClusterTransport(access, given);
  const check = async (address: string) => {
    const { conflict } = await transport.check(address, DISCOVER_MS);
    if (conflict !== undefined) throw new CommandFailure('rejected', `${conflict}; ${CONFLICT_HINT}`);
  };
  await Promise.all(access.knownAddresses.map(check));
  return transport;
}
