import { Errors, type Services } from '@moldau/core';
import { messages, methods, serveStream, serveUnary } from '@moldau/rpc';
import type { CallName, ControllerCalls } from './controller-calls.ts';
import type { ControllerHost } from './controller-host.ts';
import { forward } from './forward.ts';

const { peer } = messages;

/** The service `moldau.peer.v1.Controller`. Where this node is not the controller, every answer says who is. */
export function controllerServices(host: ControllerHost): Services {
  const { Controller } = methods;
  /** Answers a call with what the controller decides, under the leader's name. */
  const ask = <Name extends CallName, Response extends { error: number; leaderId: number }>(
    type: Name,
    request: ControllerCalls[Name]['request'],
    reply: (response: Response) => void,
    empty: Response,
  ) => {
    host.submit<Name>({ type, request }, (response) => {
      const answer = (response as Response | undefined) ?? { ...empty, error: Errors.NOT_CONTROLLER };
      reply({ ...answer, leaderId: host.leader });
    });
  };
  let streams = 0;

  return new Map([
    [
      Controller.RegisterBroker.path,
      serveUnary(Controller.RegisterBroker, (request, _, reply) =>
        ask('registerBroker', request, reply, peer.RegisterBrokerResponse.create()),
      ),
    ],
    [
      Controller.AlterPartition.path,
      serveUnary(Controller.AlterPartition, (request, _, reply) =>
        ask('alterPartition', request, reply, peer.AlterPartitionResponse.create()),
      ),
    ],
    [
      Controller.AllocateProducerIds.path,
      serveUnary(Controller.AllocateProducerIds, (request, _, reply) =>
        ask('allocateProducerIds', request, reply, peer.AllocateProducerIdsResponse.create()),
      ),
    ],
    ...[Controller.Forward, Controller.ForwardOnce].map(
      (method) => [method.path, serveUnary(method, (request, _, reply) => forward(host, request, reply))] as const,
    ),
    [
      Controller.Heartbeat.path,
      serveStream(Controller.Heartbeat, (verdicts) => {
        const stream = ++streams;
        return {
          message: (beat) => {
            ask('heartbeat', { ...beat, stream }, (verdict) => verdicts.send(verdict), peer.HeartbeatResponse.create());
            host.ping(beat);
          },
          ended: () => verdicts.end(),
          closed: () => host.submit({ type: 'heartbeatStreamBroke', request: { stream } }),
        };
      }),
    ],
  ]);
}
