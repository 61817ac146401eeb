import { connectAs } from '@moldau/console/forwarding';
import { ANONYMOUS, type Ports, sleep } from '@moldau/core';
import { RegistryApi } from '@moldau/registry';
import { runSchemaTask } from '@moldau/registry/worker';
import type { MoldauNode } from '@moldau/server';

const TASK_MS_MAX = 20;

export interface RegistryReply {
  readonly status: number;
  // biome-ignore lint/suspicious/noExplicitAny: each route has its own JSON
  readonly json: any;
}

/** `line` is a method and a URL. */
export type CallRegistry = (line: string, body?: unknown, principal?: string) => Promise<RegistryReply>;

/** Starts the shipped registry in a node's process, without HTTP and with the worker's tasks in the same process. */
export function startRegistry(node: MoldauNode, ports: Ports): CallRegistry {
  const { configuration, access, peers } = node;
  const { signal } = new AbortController();
  const own = { ...ports, nodeId: node.identity.nodeId, image: node.loader.image, closing: signal };
  const connecting = { ...own, voters: () => node.voters, transport: peers.transport, peerServices: peers.local };
  const remoteAddress = '127.0.0.1:0';
  const api = new RegistryApi({
    ...own,
    configuration,
    access,
    worker: { run: (task) => sleep(ports, ports.random.integer(TASK_MS_MAX)).then(() => runSchemaTask(task)) },
    connect: (identity, options) => connectAs(connecting, { identity, remoteAddress }, options),
  });
  return async (line, given, principal = ANONYMOUS.principal) => {
    const [method = '', url = ''] = line.split(' ');
    const client = { identity: { principal, roles: [] }, remoteAddress };
    const sent = Buffer.isBuffer(given) ? given : Buffer.from(JSON.stringify(given) ?? '');
    const { status, body } = await api.handle({ method, url, client, body: sent, signal });
    ports.logger.info(`the registry responds to ${line}`, { status, ...(status >= 500 && { body }) });
    return { status, json: JSON.parse(typeof body === 'string' ? body : [...body].join('')) };
  };
}
