import type { Socket } from 'node:net';
import { setImmediate as nextIteration } from 'node:timers/promises';
import {
  type Configuration,
  type FileSystem,
  FramePool,
  type FramePoolOptions,
  fitToMemory,
  type Halt,
  hasSasl,
  isGiven,
  type Logger,
  MemoryBudget,
  memoryShares,
  type NodeId,
  type Services,
  type Uuid,
} from '@moldau/core';
import type { InProcessRegistry } from '@moldau/rpc';
import { type DescriptorShares, descriptorShares, spareDescriptors } from '../descriptor-shares.ts';
import {
  checkVotersConfigured,
  type Listeners,
  nodeListeners,
  quorumVoters,
  unmatchedAdvertisedNames,
  wildcards,
} from '../listeners.ts';
import { MoldauNode } from '../node.ts';
import { checkOwner, storedIdentity } from '../node-identity.ts';
import { unsupportedNodeWarning } from '../node-versions.ts';
import { acceptsClients } from '../serving-guards.ts';
import { followStores } from './authentication/applied-stores.ts';
import { initialUsers } from './authentication/initial-users.ts';
import { NodeAuthentication } from './authentication/node-authentication.ts';
import { openPortSecurity, type PortSecurity, warnIfOpen } from './authentication/open-port-security.ts';
import type { SecurityTimeouts } from './authentication/security-timeouts.ts';
import { closableFiles } from './disk/closable-files.ts';
import { DirectoryLocks } from './disk/directory-locks.ts';
import { systemFilesWith } from './disk/file-system.ts';
import { mountPointOf } from './disk/mount-point.ts';
import { networkFileSystemOf } from './disk/network-disk.ts';
import { nodeDirectories, realPath } from './disk/node-directories.ts';
import { LmdbStateStore } from './disk/state-store.ts';
import { HttpPages, type HttpPagesOptions, type Running } from './http/http-pages.ts';
import type { HttpPort } from './http/serve-http.ts';
import { probePlatform } from './native/probe-platform.ts';
import { CappedPort } from './net/capped-port.ts';
import { detectProtocol } from './net/detect-protocol.ts';
import { followCuts } from './net/follow-cuts.ts';
import { limitedPorts } from './net/limited-ports.ts';
import { NodeTransport } from './net/node-transport.ts';
import { otherNodes } from './net/other-nodes.ts';
import { type PeerPort, PeerServer } from './net/peer-server.ts';
import { Port } from './net/port.ts';
import { correctLocalAddress } from './net/published-port.ts';
import { resolveSeed } from './net/resolve-seed.ts';
import { RpcServer, type RpcServerOptions } from './net/rpc-server.ts';
import { byteStreamOf } from './net/socket-stream.ts';
import { openObjectStore } from './object-store/open-object-store.ts';
import { systemClock } from './process/clock.ts';
import { descriptorLimit } from './process/descriptor-limit.ts';
import { followLogLevel } from './process/follow-log-level.ts';
import { memoryLimit } from './process/memory-limit.ts';
import { processDetails } from './process/process-details.ts';
import { ProcessMetrics } from './process/process-metrics.ts';
import { SystemTimers } from './process/timers.ts';
import { systemPorts } from './system-ports.ts';

export interface ServerOptions {
  readonly configuration: Configuration;
  readonly logger: Logger;
  /** Called when an invariant is violated. By default it exits the process. */
  readonly halt?: Halt;
  /** Set if the whole cluster runs in this process. Quorum and controller requests then use no sockets. */
  readonly inProcess?: InProcessRegistry | undefined;
  /** Set for a node of `moldau up`. The file lists the injected network partitions that `followCuts` applies. */
  readonly cutFile?: string | undefined;
  readonly timeouts?: SecurityTimeouts;
  /** Ends the wait for a cluster, or for the files of the previous node. The start then rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

/** How long streams may take to finish at shutdown before they are aborted. */
const GRACE_MS = 100;
/** The unsent bytes of a client's gRPC stream that the memory budget does not count. */
const CLIENT_CREDIT_BYTES = 64 * 1024;
/** A connection to a SASL listener is closed if it sends nothing for this long. */
const SASL_SILENCE_MS = 10_000;

/** Each pipelined HTTP request and response buffers this much outside the memory budget. */
const HTTP_HIGH_WATER_BYTES = 16 * 1024;

/** One node with real sockets, files and timers. */
export class Server {
  readonly #options: ServerOptions;
  /** The cleanup functions of the open parts, in the order of opening. */
  readonly #undo: (() => unknown)[] = [];
  /** Aborted by `stop` and `kill`, because a node that restarts with an empty log may wait for a cluster. */
  readonly #ending = new AbortController();
  #opened!: Opened;
  /** Set during a restart. It resolves to whether the node is open again. */
  #restarting: Promise<boolean> | undefined;

  private constructor(options: ServerOptions) {
    this.#options = { ...options, configuration: fitToMemory(options.configuration, memoryLimit()) };
  }

  /** Throws if the settings, the directory or the ports cannot be used, and then leaves nothing open. */
  static async start(options: ServerOptions): Promise<Server> {
    const server = new Server(options);
    await server.#open(options.signal);
    return server;
  }

  /** A step of a recovery replaces this object. */
  get node(): MoldauNode {
    return this.#opened.node;
  }

  /**
   * Whether the broker is unfenced and has the metadata. A node that is only a controller must know the quorum leader.
   */
  get isReady(): boolean {
    return this.#restarting === undefined && this.node.isReady;
  }

  get hasCertificates(): boolean {
    return this.#opened.security.hasCertificates;
  }

  /** Reloads the keystores and truststores now. An unusable one is logged, and the old one stays in use. */
  reloadCertificates(): Promise<void> {
    return this.#opened.security.reload({ force: true });
  }

  /** Controlled shutdown: moves the leaderships to other brokers, and closes the logs cleanly. Never rejects. */
  async stop(): Promise<void> {
    if (!(await this.#endRestarts())) return;
    await this.node.stop();
    await this.#close();
  }

  /**
   * Simulates a crash: all connections are destroyed without notice. Resolves when the ports and the directory are
   * free.
   */
  async kill(): Promise<void> {
    this.#opened.disconnect();
    if (!(await this.#endRestarts())) return;
    this.#opened.disconnect();
    await this.node.abandon();
    await this.#close();
  }

  async #open(signal: AbortSignal | undefined): Promise<void> {
    try {
      this.#opened = await open({ ...this.#options, signal }, this.#undo, () => this.#restart());
    } catch (error) {
      await this.#close();
      throw error;
    }
  }

  async #close(): Promise<void> {
    for (const step of this.#undo.splice(0).reverse()) await step();
  }

  #restart(): void {
    const { signal } = this.#ending;
    if (signal.aborted || this.#restarting !== undefined) return;
    const { logger, halt = haltProcess(logger) } = this.#options;
    const reopen = async () => {
      await nextIteration(); // The caller's response is sent first.
      logger.info('restarting within this process');
      await this.node.close();
      await this.#close();
      await this.#open(signal);
      this.#restarting = undefined;
      return true;
    };
    this.#restarting = reopen().catch((error: Error) =>
      signal.aborted ? false : halt(`this node cannot restart: ${error.message}`),
    );
  }

  /** Resolves to whether a node is open. */
  #endRestarts(): Promise<boolean> | boolean {
    this.#ending.abort();
    return this.#restarting ?? true;
  }
}

interface Opened {
  readonly node: MoldauNode;
  /** Destroys every connection and accepts no more. */
  readonly disconnect: () => void;
  readonly security: PortSecurity;
}

/** Opens the parts of a node in order, and adds a cleanup function for each to `undo`. */
async function open(options: ServerOptions, undo: (() => unknown)[], restart: () => void): Promise<Opened> {
  const { configuration, logger, halt, inProcess } = options;
  const { listeners, ownSeeds } = await checkedListeners(configuration, logger);
  const { directory, logDirs } = await nodeDirectories(configuration, logger);
  const metrics = new ProcessMetrics();
  undo.push(() => metrics.close());
  const security = await openPortSecurity(options, listeners, metrics, directory);
  undo.push(() => security.close());
  const time = { clock: systemClock, timers: new SystemTimers(systemClock) };
  const authentication = await NodeAuthentication.read(configuration, listeners.clients, { ...time, logger }, undo);
  const bind = binder(configuration, undo);
  const shares = descriptorShares(descriptorLimit(), configuration);
  let running: Running | undefined;
  const forPages = { configuration, listeners, metrics, logger, running: () => running };
  const { http, registry } = await servePages(security, shares, forPages, undo);
  const peers = await bind(listeners.peer, 'peer.listener');
  const clients: Port[] = [];
  for (const listener of listeners.clients) clients.push(await bind(listener, 'listeners'));
  metrics.watchConnections(listeners.clients, clients);

  const { state, locks } = await lockDirectories({ configuration, logger }, directory, logDirs, undo);
  const objectStore = await openObjectStore(options, await checkDirectory(options, state, directory), undo);
  const bound = [http, registry ?? [], peers, clients].flat();
  const { system, socketOptions } = await useNativeCalls(options, directory, security, bound);
  const files = await ownFiles(options, system, directory, undo);
  const { frames, memory } = openMemory(configuration, { ...time, metrics }, undo);
  const transport = new NodeTransport({ ...time, frames, logger, configuration, secure: security.secure }, inProcess);
  undo.push(() => transport.close());
  if (options.cutFile !== undefined) undo.push(followCuts(options.cutFile, transport));
  const own = { state, files, transport, frames, memory, logger, metrics };
  const ports = systemPorts({ ...own, objectStore, halt: halt ?? haltProcess(logger) });
  const forRpc = { ...time, frames, logger, metrics };
  const peerServer = new PeerServer(peerPort(peers, security, shares, logger), forRpc, GRACE_MS);
  undo.push(() => peerServer.close());
  const servePeers = (services: Services) => {
    peerServer.serve(services);
    transport.serveInProcess(`${listeners.advertisedPeer.host}:${peers.port}`, services);
  };
  const cluster = { ...addresses(configuration, listeners, peers, clients), keys: security.keys, authentication };
  const founding = { ownSeeds, resolveSeed, serveWhileFounding: servePeers, signal: options.signal, restart };
  const local = ofProcess(options, metrics, shares, clients, { directory, logDirs }, () => running?.node);
  const firstUsers = initialUsers(configuration, ports);
  const node = await MoldauNode.start({ ...cluster, ...founding, ...local, configuration, firstUsers }, ports);
  running = { node, ports, directory, files, logins: authentication.open(node, ports, options.timeouts) };
  const limited = limitedPorts(node, node.configuration, logger, shares.clientConnections);
  const secured = listeners.clients.map(({ name }, index) => security.listener(name, limited(name, clients[index]!)));
  servePeers(node.peerServices);
  undo.push(serveClients(node, listeners, secured, { ...forRpc, memory, socketOptions }, authentication, peerServer));
  followLogLevel(logger, node.loader, configuration);
  if (security.hasCertificates) followStores(security, node, directory, logger);
  warnAfterStart(options, listeners);
  const httpPorts = { http: http.port, ...(registry && { schemaRegistry: registry.port }) };
  logger.info('listening', { clients: clients.map(({ port }) => port), peers: peers.port, ...httpPorts });
  const disconnect = () => {
    transport.close();
    for (const port of bound) port.destroy();
  };
  await locks.follow(node.logs, logger);
  return { node, disconnect, security };
}

/** Opening the state store locks the home directory. */
async function lockDirectories(
  { configuration, logger }: { readonly configuration: Configuration; readonly logger: Logger },
  directory: string,
  logDirs: readonly string[],
  undo: (() => unknown)[],
) {
  const state = await LmdbStateStore.open(directory);
  undo.push(() => state.close());
  const locks = await DirectoryLocks.take(configuration, directory, logDirs, logger);
  undo.push(() => locks.release());
  return { state, locks };
}

function openMemory(configuration: Configuration, ports: FramePoolOptions, undo: (() => unknown)[]) {
  const memory = new MemoryBudget(ports, memoryShares(configuration, memoryLimit()));
  undo.push(() => memory.close());
  const frames = new FramePool({ ...ports, freeBytesMax: memory.cacheBytes });
  undo.push(() => frames.close());
  return { frames, memory };
}

/** The node closes its file system when it stops. After a failed start, `undo` does. */
async function ownFiles(options: ServerOptions, system: FileSystem, directory: string, undo: (() => unknown)[]) {
  const files = await closableFiles(system, directory, options);
  undo.push(() => files.close());
  return files;
}

/** The options of a node that come from its process. */
function ofProcess(
  { logger }: ServerOptions,
  metrics: ProcessMetrics,
  shares: DescriptorShares,
  clients: readonly Port[],
  { directory, logDirs }: Awaited<ReturnType<typeof nodeDirectories>>,
  node: () => MoldauNode | undefined,
) {
  const connections = () => clients.reduce((sum, port) => sum + port.connections, 0);
  const directories = [...new Set([directory, ...logDirs])].map(realPath); // now, because a disk may hang later
  return {
    directory,
    logDirs,
    mountPointOf,
    idleFilesMax: shares.idleFiles,
    unflushedLogsMax: shares.journaledLogs,
    journal: {
      logsMax: shares.journaledLogs,
      spareDescriptors: () => spareDescriptors(descriptorLimit(), connections()),
    },
    processStats: metrics.processStats,
    processDetails: () => processDetails(node(), metrics, logger, directories),
  };
}

async function checkedListeners(configuration: Configuration, logger: Logger) {
  const listeners = nodeListeners(configuration);
  for (const name of unmatchedAdvertisedNames(configuration, listeners))
    logger.warn(`advertised.listeners names ${name}, which is not in listeners, so no client receives that address`);
  const bootstrap = configuration['controller.quorum.bootstrap.servers'];
  const others = await otherNodes(bootstrap, configuration, listeners);
  checkVotersConfigured(configuration, others);
  return { listeners, ownSeeds: bootstrap.filter((seed) => !others.includes(seed)) };
}

/** Rejects the directory of another node or cluster, before the probes of native calls write a file into it. */
async function checkDirectory({ configuration, logger }: ServerOptions, state: LmdbStateStore, directory: string) {
  const stored = storedIdentity(state);
  const nodeId = isGiven(configuration, 'node.id') ? (configuration['node.id'] as NodeId) : undefined;
  const clusterId = (configuration['cluster.id'] ?? undefined) as Uuid | undefined;
  if (stored !== undefined) checkOwner(stored, { nodeId, clusterId }, directory);
  await warnOfNetworkDisk(directory, logger);
  return { isNewNode: stored === undefined };
}

/** Gives the ports and the returned file system the native calls that pass their probes. */
async function useNativeCalls(
  options: ServerOptions,
  directory: string,
  security: PortSecurity,
  ports: readonly Port[],
) {
  const { pageCache, accepting, socketOptions } = await probePlatform(options, directory, security.hasCertificates);
  if (accepting) for (const port of ports) port.acceptInBatches(accepting);
  return { system: systemFilesWith(pageCache), socketOptions };
}

/** Binds and serves the HTTP port and the schema registry's. */
async function servePages(
  security: PortSecurity,
  { httpConnections: connectionsMax }: DescriptorShares,
  options: HttpPagesOptions & { readonly listeners: Listeners },
  undo: (() => unknown)[],
): Promise<{ readonly http: Port; readonly registry: Port | undefined }> {
  const { configuration, listeners, logger } = options;
  const bind = binder(configuration, undo);
  const http = await bind(listeners.http, 'http.listener', HTTP_HIGH_WATER_BYTES);
  const registry =
    listeners.schemaRegistry &&
    (await bind(listeners.schemaRegistry, 'schema.registry.listener', HTTP_HIGH_WATER_BYTES));
  const httpPort = (port: Port): HttpPort => {
    const capped = new CappedPort(port, { connectionsMax, setting: 'http.max.connections', evictsUsed: true, logger });
    const secured = security.listener('HTTP', capped);
    return { serve: (accept) => secured.serve(accept), use: capped.use };
  };
  const pages = new HttpPages(httpPort(http), { ...options, registryPort: registry && httpPort(registry) });
  undo.push(() => pages.close());
  return { http, registry };
}

function peerPort(
  port: Port,
  security: PortSecurity,
  { peerConnections: connectionsMax }: DescriptorShares,
  logger: Logger,
): PeerPort {
  const capped = new CappedPort(port, { connectionsMax, setting: 'peer.max.connections', evictsUsed: false, logger });
  const secured = security.peers(capped);
  return { serve: (accept) => secured.serve(accept), close: () => secured.close(), use: capped.use };
}

function binder(configuration: Configuration, undo: (() => unknown)[]) {
  return async (where: { readonly host: string; readonly port: number }, setting: string, highWaterBytes?: number) => {
    const port = await Port.bind(where, setting, configuration['socket.listen.backlog.size'], highWaterBytes);
    undo.push(() => port.destroy());
    return port;
  };
}

async function warnOfNetworkDisk(directory: string, logger: Logger): Promise<void> {
  const network = await networkFileSystemOf(directory);
  if (network !== undefined)
    logger.warn(`${directory} is on a network file system (${network}), which may corrupt state.mdb; use a local disk`);
}

function warnAfterStart(options: ServerOptions, listeners: Listeners): void {
  const { configuration, logger } = options;
  warnOfPeerPort(configuration, listeners, logger);
  warnIfOpen(options, listeners);
  const warning = unsupportedNodeWarning(process.versions.node);
  if (warning !== undefined) logger.warn(warning);
}

function warnOfPeerPort(configuration: Configuration, { peer, advertisedPeer }: Listeners, logger: Logger): void {
  const isForwarded = configuration['advertised.peer.listener'] !== null;
  if (!isForwarded && peer.port !== 0 && advertisedPeer.port !== peer.port)
    logger.warn(
      'the advertised peer port differs from peer.listener; other nodes can connect only if the port is forwarded',
      {
        there: advertisedPeer.port,
        here: peer.port,
      },
    );
}

/** Returns the configured cluster and the advertised addresses. Port 0 is replaced by the port that was bound. */
function addresses(configuration: Configuration, listeners: Listeners, peers: Port, clients: readonly Port[]) {
  const peer = { host: listeners.advertisedPeer.host, port: listeners.advertisedPeer.port || peers.port };
  const own = reachableHere(listeners.peer.host);
  return {
    clusterId: (configuration['cluster.id'] ?? undefined) as Uuid | undefined,
    // A single-node quorum reaches itself at a local address, because the advertised one may not be routable from here.
    voters: quorumVoters(configuration, { id: configuration['node.id'] as NodeId, address: `${own}:${peers.port}` }),
    endpoints: [
      ...listeners.clients.map(({ name, protocol, advertised: { host, port } }, index) => ({
        name,
        host,
        port: port || clients[index]!.port,
        securityProtocol: protocol,
      })),
      { name: 'PEER', ...peer, securityProtocol: listeners.peerSecurity.protocol },
    ],
  };
}

function reachableHere(host: string): string {
  if (wildcards.has(host)) return '127.0.0.1';
  return host.includes(':') ? `[${host}]` : host;
}

/** Returns a function that closes the client ports, and the peer port at the same time. */
function serveClients(
  node: MoldauNode,
  listeners: Listeners,
  clients: readonly Pick<Port, 'serve' | 'close'>[],
  options: RpcServerOptions,
  authentication: NodeAuthentication,
  peers: PeerServer,
): () => Promise<void> {
  const idleMs = node.configuration['connections.max.idle.ms'];
  const forClients = listeners.clients.map(({ name, protocol }, index) => {
    const usesSaslTimeout = hasSasl(protocol) && (idleMs < 0 || idleMs > SASL_SILENCE_MS);
    // `silenceMs: 0` disables gRPC pings, which a busy client may ignore for minutes. TCP keepalive detects dead
    // clients.
    const server = new RpcServer(node.clientServices(name), {
      ...options,
      idleMs,
      silenceMs: 0,
      creditBytes: CLIENT_CREDIT_BYTES,
      guard: authentication.grpcAt(name),
    });
    clients[index]!.serve((socket) => {
      if (!acceptsClients(node)) return socket.destroy();
      correctLocalAddress(socket);
      const kafka = (socket: Socket) => node.accept(byteStreamOf(socket, options), name, authentication.at(name));
      detectProtocol(
        socket,
        { grpc: server.grpc, lane: server.lane, kafka },
        usesSaslTimeout ? SASL_SILENCE_MS : idleMs,
      );
    });
    return server;
  });
  return async () => {
    for (const port of clients) port.close();
    await Promise.all([peers.close(), ...forClients.map((server) => server.close(GRACE_MS))]);
  };
}

function haltProcess(logger: Logger): Halt {
  return (reason) => {
    logger.error(`halted: ${reason}`);
    process.exit(70);
  };
}
