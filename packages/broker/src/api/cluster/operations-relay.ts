import { Errors, type Ports } from '@moldau/core';
import { call, type Method, type messages, methods, type Sendable } from '@moldau/rpc';
import type { ControllerChannel } from '../../lifecycle/controller-channel.ts';

type NodeState = messages.client.NodeState;
type Result = { readonly error: number; readonly message: string };
type RelayPorts = Pick<Ports, 'transport' | 'clock' | 'timers'>;

/** The caller of a method, as the controller authorizes and audits it. */
export type OperatorIdentity = Omit<Sendable<messages.peer.OperateRequest>, 'method' | 'request'>;

/** A method of `moldau.client.v1.Operations`. */
export interface OperationsMethod {
  readonly name: string;
  readonly method: Method<object, Result>;
}

/** It is short, because the SDK retries with another node, which may know the controller. */
const TIMEOUT_MS = 5_000;
const DETAILS_TIMEOUT_MS = 1_000;

/** Passes calls of `moldau.client.v1.Operations` to the active controller. A node of any role can do this. */
export class OperationsRelay {
  readonly methods = Object.entries(methods.Operations).map(([name, method]) => ({ name, method }) as OperationsMethod);
  readonly #controller: ControllerChannel;
  readonly #ports: RelayPorts;

  constructor(controller: ControllerChannel, ports: RelayPorts) {
    this.#controller = controller;
    this.#ports = ports;
  }

  relay(called: OperationsMethod, request: object, caller: OperatorIdentity, reply: (response: Result) => void): void {
    const { name, method } = called;
    const relayed = { ...caller, method: name, request: method.request.encode(request as never) };
    const fail = (error: number, message: string) => reply(failedResponse(called, error, message));
    this.#controller.call(methods.Controller.Operate, relayed, { timeoutMs: TIMEOUT_MS }, (error, result) => {
      if (error?.kind === 'unimplemented')
        return fail(Errors.UNSUPPORTED_VERSION, `the active controller does not implement ${name}; upgrade it`);
      if (error !== undefined)
        return fail(Errors.NOT_CONTROLLER, 'no active controller responds; check that a majority of the voters runs');
      if (result!.error !== Errors.NONE) return fail(result!.error, result!.message);
      const response = method.response.decode(result!.response);
      if (name !== 'DescribeNodes' || !(request as messages.client.DescribeNodesRequest).withDetails)
        return reply(response);
      const { nodes } = response as messages.client.DescribeNodesResponse;
      this.#addDetails(nodes, (detailed) => reply({ ...response, nodes: detailed } as Result));
    });
  }

  /** Adds what only each node itself knows. A node that does not respond keeps its unknown values. */
  #addDetails(nodes: readonly NodeState[], done: (nodes: NodeState[]) => void): void {
    const { transport, clock, timers } = this.#ports;
    const options = { timeoutMs: DETAILS_TIMEOUT_MS, clock, timers };
    const detailed = [...nodes];
    const pending = new Set(nodes.filter(({ state, peerAddress }) => state !== 'down' && peerAddress !== ''));
    if (pending.size === 0) return done(detailed);
    for (const node of [...pending]) {
      call(transport, node.peerAddress, methods.Figures.Node, { topics: [] }, options, (_error, stats) => {
        if (stats?.nodeId === node.id) {
          const { version, uptimeMs, diskTotalBytes, diskUsableBytes } = stats;
          detailed[nodes.indexOf(node)] = { ...node, version, uptimeMs, diskTotalBytes, diskUsableBytes };
        }
        pending.delete(node);
        if (pending.size === 0) done(detailed);
      });
    }
  }
}

/** A response of the method that has only an error. */
export function failedResponse({ method }: OperationsMethod, error: number, message: string): Result {
  return { ...method.response.decode(Buffer.alloc(0)), error, message };
}
