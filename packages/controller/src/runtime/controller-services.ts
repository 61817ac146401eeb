import { Errors, type Services, type StreamAcceptor } from '@moldau/core';
import { type Method, messages, methods, serveStream, serveUnary } from '@moldau/rpc';
import type { CallName, ControllerCalls, StreamHeartbeat } from './controller-calls.ts';
import type { ControllerHost } from './controller-host.ts';
import { forward } from './forward.ts';
import { operate } from './operate.ts';

const { peer } = messages;

/**
 * Serves `moldau.peer.v1.Controller`. Every response names the quorum leader, so that callers can find the controller.
 */
export function controllerServices(host: ControllerHost): Services {
  const { Controller } = methods;
  /** Submits a request and adds the leader id to the response. An inactive controller responds with NOT_CONTROLLER. */
  const submit = <Name extends CallName, Response extends { error: number; leaderId: number }>(
    type: Name,
    request: ControllerCalls[Name]['request'],
    reply: (response: Response) => void,
    empty: Response,
  ) => {
    host.submit<Name>({ type, request }, (response) => {
      const result = (response as Response | undefined) ?? { ...empty, error: Errors.NOT_CONTROLLER };
      reply({ ...result, leaderId: host.leader });
    });
  };
  const unary = <Name extends CallName, Response extends { error: number; leaderId: number }>(
    method: Method<ControllerCalls[Name]['request'], Response>,
    type: Name,
  ) => {
    const empty = method.response.decode(Buffer.alloc(0));
    const serve = serveUnary(method, (request, _, reply) => submit(type, request, reply as never, empty));
    return [method.path, serve] as const;
  };

  return new Map([
    unary(Controller.RegisterBroker, 'registerBroker'),
    unary(Controller.AlterPartition, 'alterPartition'),
    unary(Controller.AllocateProducerIds, 'allocateProducerIds'),
    unary(Controller.RequestRestart, 'requestRestart'),
    unary(Controller.CommitRemote, 'commitRemote'),
    unary(Controller.MarkRemoteStore, 'markRemoteStore'),
    unary(Controller.FinishRemoteDeletion, 'finishRemoteDeletion'),
    unary(Controller.RestoreRemoteTopic, 'restoreRemoteTopic'),
    unary(Controller.AlterMirror, 'alterMirror'),
    unary(Controller.SyncMirrorTopics, 'syncMirrorTopics'),
    unary(Controller.AlterMirrorTopics, 'alterMirrorTopics'),
    unary(Controller.CutMirrorPartitions, 'cutMirrorPartitions'),
    unary(Controller.AlterMirrorPartitions, 'alterMirrorPartitions'),
    [Controller.Operate.path, serveUnary(Controller.Operate, (request, _, reply) => operate(host, request, reply))],
    unary(Controller.AssignNodeId, 'assignNodeId'),
    ...[Controller.Forward, Controller.ForwardOnce].map(
      (method) => [method.path, serveUnary(method, (request, _, reply) => forward(host, request, reply))] as const,
    ),
    [
      Controller.Heartbeat.path,
      acceptHeartbeats(host, (heartbeat, reply) =>
        submit('heartbeat', heartbeat, reply, peer.HeartbeatResponse.create()),
      ),
    ],
  ]);
}

function acceptHeartbeats(
  host: ControllerHost,
  submit: (heartbeat: StreamHeartbeat, reply: (response: messages.peer.HeartbeatResponse) => void) => void,
): StreamAcceptor {
  let streams = 0;
  return serveStream(methods.Controller.Heartbeat, (responses) => {
    const stream = ++streams;
    return {
      message: (heartbeat) => {
        submit({ ...heartbeat, stream }, (response) => responses.send(response));
        host.ping(heartbeat);
      },
      ended: () => responses.end(),
      closed: () => host.submit({ type: 'heartbeatStreamBroke', request: { stream } }),
    };
  });
}
