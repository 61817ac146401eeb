import { type Configuration, StartRefused } from '@moldau/core';

/** How the file descriptors of the process are divided, so that connections cannot take those that the logs need. */
export interface DescriptorShares {
  /** For all client listeners together. */
  readonly clientConnections: number;
  readonly peerConnections: number;
  /** For the HTTP port, and as many again for the schema registry's. */
  readonly httpConnections: number;
  /**
   * The number of segment files that may stay open while unused. They count toward the descriptors reserved for logs.
   */
  readonly idleFiles: number;
  /**
   * The number of logs that may keep a segment file open until the journal is trimmed. If descriptors run out, the
   * journal is trimmed at once. As many logs with `log.durability=page-cache` may keep one open until their flush.
   */
  readonly journaledLogs: number;
}

/**
 * The most descriptors that are reserved for log files, the state store, connections to other nodes and the runtime.
 */
const RESERVE_MAX = 4096;
const PEER_CONNECTIONS = 4096;
const HTTP_CONNECTIONS = 1024;
const IDLE_FILES = 500;
const JOURNALED_LOGS = 65_536;
/** The descriptors that are never spare: the reserve, and as many again for other nodes and for new connections. */
const NEVER_SPARE = 2 * RESERVE_MAX;

/** Divides `limit`, which is `ulimit -n`. Throws if the settings leave no descriptors for clients. */
export function descriptorShares(limit: number, configuration: Configuration): DescriptorShares {
  const share = (divisor: number, max: number) => Math.min(Math.ceil(limit / divisor), max);
  const reserve = share(4, RESERVE_MAX);
  const peerConnections = configuration['peer.max.connections'] ?? share(8, PEER_CONNECTIONS);
  const httpConnections = configuration['http.max.connections'] ?? share(16, HTTP_CONNECTIONS);
  const httpPorts = configuration['schema.registry.listener'] ? 2 : 1;
  const clientConnections = limit - reserve - peerConnections - httpPorts * httpConnections;
  if (clientConnections < 1)
    throw new StartRefused(
      `peer.max.connections=${peerConnections} and http.max.connections=${httpConnections}${httpPorts > 1 ? ', which also applies to schema.registry.listener,' : ''} leave no file descriptors for clients: the process may open ${limit}, and ${reserve} are reserved for the logs`,
      'lower these settings, or raise ulimit -n',
    );
  return {
    clientConnections,
    peerConnections,
    httpConnections,
    idleFiles: share(8, IDLE_FILES),
    journaledLogs: share(8, JOURNALED_LOGS),
  };
}

/** How many descriptors the journal's logs may use, even beyond their share, beside this many client connections. */
export function spareDescriptors(limit: number, clientConnections: number): number {
  return Math.min(limit - NEVER_SPARE - clientConnections, JOURNALED_LOGS);
}
