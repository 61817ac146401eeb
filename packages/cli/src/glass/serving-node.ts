import {
  type ClientRequest,
  type IncomingHttpHeaders,
  type IncomingMessage,
  type RequestOptions,
  request,
} from 'node:http';
import { request as requestOverTls } from 'node:https';
import { isIP, isIPv4 } from 'node:net';
import type { Cut } from '@moldau/console';
import { minOf, splitAddress } from '@moldau/core';
import { HttpError } from '@moldau/operations';
import { type ClusterNode, readCluster } from '../cluster/cluster-file.ts';
import { httpAuthority } from '../cluster/security-files.ts';
import { processState } from './process-state.ts';
import type { SharedLogins } from './shared-logins.ts';

const POLL_MS = 250;
const READY_MS = 500;

export interface ProxyRequest {
  readonly method: string;
  readonly path: string;
  readonly headers: IncomingHttpHeaders;
  /** Omitted for a request without a body. */
  readonly body?: NodeJS.ReadableStream | string;
  readonly signal: AbortSignal;
}

/**
 * Chooses the node to which `moldau up` proxies console requests. The choice is sticky, because each node has its own
 * sessions and caches. If the node is paused, or has more simulated network cuts than another, its open GET requests
 * are aborted and another node is chosen.
 */
export class ServingNode {
  readonly #directory: string;
  readonly #cuts: () => readonly Cut[];
  readonly #logins: SharedLogins;
  /** The open read-only requests, with the id of each one's node. */
  readonly #reads = new Map<ClientRequest, number>();
  /** Why the latest request to a node failed, by its id. */
  readonly #failures = new Map<number, string>();
  #id: number | undefined;
  #checkTimer: NodeJS.Timeout | undefined;

  constructor(directory: string, cuts: () => readonly Cut[], logins: SharedLogins) {
    this.#logins = logins;
    this.#directory = directory;
    this.#cuts = cuts;
  }

  /**
   * Resolves to undefined if no node responds. Throws an HTTP error if a request with a body was sent but got no
   * response.
   */
  async forward(proxied: ProxyRequest): Promise<IncomingMessage | undefined> {
    const tried = new Set<number>();
    for (;;) {
      const node = await this.#choose(tried);
      if (node === undefined || proxied.signal.aborted) return undefined;
      tried.add(node.id);
      const response = await this.#send(node, proxied);
      if (response !== undefined) return response;
    }
  }

  /** Explains why `forward` has found no node that responds. */
  noNode(): HttpError {
    const { nodes } = readCluster(this.#directory);
    const running = nodes.find((node) => processState(node) === 'running');
    const [why, remedy] =
      running === undefined
        ? ['all nodes are stopped or paused', `start one: moldau node start ${nodes[0]!.id}`]
        : [
            `node ${running.id} runs, but the request to it failed: ${this.#failures.get(running.id) ?? 'it timed out'}`,
            'run moldau doctor',
          ];
    return new HttpError(503, 'NO_NODE', 'no node responds', why, remedy);
  }

  /** Sends the request to all other running nodes, and returns their responses by node id. */
  async forwardToOthers(exceptId: number, proxied: ProxyRequest): Promise<Map<number, IncomingMessage>> {
    const running = readCluster(this.#directory).nodes.filter(
      (node) => node.id !== exceptId && processState(node) === 'running',
    );
    const responses = await Promise.all(running.map((node) => this.#send(node, proxied).catch(() => undefined)));
    return new Map(
      responses.flatMap((response, index) => (response === undefined ? [] : [[running[index]!.id, response]])),
    );
  }

  /** Aborts GET requests to nodes that are stopped, paused or cut off. Runs after each fault, and periodically. */
  readonly checkReads = (): void => {
    const fit = this.#candidates(new Set());
    for (const [request, id] of this.#reads) if (!fit.some((node) => node.id === id)) request.destroy();
    if (this.#reads.size > 0) return;
    clearInterval(this.#checkTimer);
    this.#checkTimer = undefined;
  };

  async #choose(tried: ReadonlySet<number>): Promise<ClusterNode | undefined> {
    const fit = this.#candidates(tried);
    const present = () => fit.find(({ id }) => id === this.#id);
    if (present() !== undefined || fit.length === 0) return present();
    // The lowest pid has usually run the longest, so that node has the most sessions.
    fit.sort((a, b) => a.pid! - b.pid!);
    const areReady = await Promise.all(fit.map((node) => this.#isReady(node)));
    this.#id = (present() ?? fit[areReady.indexOf(true)] ?? fit[0]!).id; // another request may have chosen meanwhile
    return present();
  }

  /** Returns the running nodes that have the fewest cuts. */
  #candidates(tried: ReadonlySet<number>): ClusterNode[] {
    const { nodes } = readCluster(this.#directory);
    const running = nodes.filter((node) => !tried.has(node.id) && processState(node) === 'running');
    const cutsOf = ({ id }: ClusterNode) => this.#cuts().filter(({ from, to }) => from === id || to === id).length;
    const fewest = minOf(running.map(cutsOf));
    return running.filter((node) => cutsOf(node) === fewest);
  }

  #isReady(node: ClusterNode): Promise<boolean> {
    return new Promise((resolve) => {
      requestOf(this.#directory, node, { path: '/readyz', signal: AbortSignal.timeout(READY_MS) })
        .on('response', (response) => resolve(response.resume().statusCode === 200))
        .on('error', () => resolve(false))
        .end();
    });
  }

  /**
   * Sends the request to one node. Resolves to undefined if it failed and can be retried on another node. To allow that
   * retry, the body stream is not consumed until the socket has connected.
   */
  #send(node: ClusterNode, { body, ...options }: ProxyRequest): Promise<IncomingMessage | undefined> {
    return new Promise((resolve, reject) => {
      const { cookie } = options.headers;
      const headers = { ...options.headers, ...(cookie && { cookie: this.#logins.translate(cookie, node.id) }) };
      const request = requestOf(this.#directory, node, { ...options, headers });
      let isSent = false;
      request.on('response', resolve).on('error', (error) => {
        this.#failures.set(node.id, error.message);
        if (isSent) reject(noResponse(node));
        else resolve(undefined);
      });
      if (body === undefined) {
        this.#reads.set(request, node.id);
        this.#checkTimer ??= setInterval(this.checkReads, POLL_MS);
        return void request.on('close', () => this.#reads.delete(request)).end();
      }
      request.on('socket', (socket) =>
        socket.once('encrypted' in socket ? 'secureConnect' : 'connect', () => {
          isSent = true;
          if (typeof body === 'string') request.end(body);
          else body.pipe(request);
        }),
      );
    });
  }
}

function noResponse({ id }: ClusterNode): HttpError {
  return new HttpError(
    504,
    'NO_ANSWER',
    `the connection to node ${id} closed before it responded`,
    'the request may have been applied',
    'check the result before you retry',
  );
}

/**
 * Creates a request to a node's HTTP port. It comes from loopback, as the proxied request did, and adds no credentials,
 * so it gains no permissions. Once the cluster is secured, it uses TLS and trusts only the cluster's CA.
 */
function requestOf(directory: string, node: ClusterNode, options: RequestOptions): ClientRequest {
  const { host: listening, port } = splitAddress(node.http);
  const host = ['0.0.0.0', '::'].includes(listening) ? '127.0.0.1' : listening;
  const way = { ...options, host, port, agent: false, ...(isIPv4(host) && { localAddress: '127.0.0.1' }) };
  const ca = httpAuthority(directory);
  // Without `servername`, Node would verify the certificate against the forwarded Host header.
  return ca === undefined ? request(way) : requestOverTls({ ...way, ca, servername: isIP(host) === 0 ? host : '' });
}
