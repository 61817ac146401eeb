import { checkAreOptions } from '@moldau/core';
import type { CallOptions } from '../admin/admin-contract.ts';
import { bootstrapAddresses } from '../cluster/bootstrap-addresses.ts';
import { Cluster, type ClusterOptions } from '../cluster.ts';
import { systemClock, systemRandom, systemTimers } from './system-ports.ts';

/**
 * Resolves when a broker has answered; throws BROKER_NOT_AVAILABLE when none does within `timeoutMs`, or else
 * `default.api.timeout.ms`, and INVALID_CONFIG for addresses that are none.
 */
export async function connect(options: ClusterOptions & CallOptions = {}): Promise<Cluster> {
  checkAreOptions(options, "connect({ bootstrap: '127.0.0.1:9092' })");
  const { signal, timeoutMs, bootstrap, ...given } = options;
  const servers = bootstrap ?? given.bootstrapServers;
  const clusterOptions = servers === undefined ? given : { ...given, bootstrapServers: bootstrapAddresses(servers) };
  // Loaded here so that whoever brings other ports does not load a network.
  const { NetworkTransport } = await import('@moldau/rpc/grpc');
  const transport = new NetworkTransport({ clock: systemClock, timers: systemTimers });
  const ports = { transport, clock: systemClock, timers: systemTimers, random: systemRandom };
  const cluster = new Cluster(clusterOptions, ports, () => transport.close());
  try {
    await cluster.admin.metadata({
      topics: [],
      ...(timeoutMs !== undefined && { timeoutMs }),
      ...(signal && { signal }),
    });
    return cluster;
  } catch (error) {
    await cluster.close();
    throw error;
  }
}
