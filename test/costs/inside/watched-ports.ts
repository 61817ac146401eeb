import type { Ports, StreamHandler } from '@moldau/core';
import type { FrozenTime } from './frozen-time.ts';
import type { IdleDetector } from './idle-detector.ts';
import { intercept } from './intercept.ts';
import type { Tally } from './tally.ts';

export interface Watchers {
  readonly time: FrozenTime;
  readonly idle: IdleDetector;
  readonly calls: Tally;
  /** Client requests, by API. */
  readonly requests: Tally;
  /** Messages between nodes, by method. */
  readonly messages: Tally;
  readonly messageBytes: Tally;
}

/** Wraps a node's I/O ports so that their use is counted. */
export function watchedPorts(ports: Ports, { time, idle, calls, requests, messages, messageBytes }: Watchers): Ports {
  // The node that opens a stream sees both of its directions.
  intercept(ports.transport, 'open', (call, [, path]) => {
    const method = path.slice(path.lastIndexOf('.') + 1);
    const count = (parts: readonly { readonly length: number }[]) => {
      messages.add(method);
      for (const { length } of parts) messageBytes.add(method, length);
    };
    const stream = call();
    for (const name of ['send', 'sendParts'].filter((name) => name in stream))
      intercept(stream, name, (call, [sent]) => {
        count([sent].flat());
        return call();
      });
    intercept(stream, 'receive', (call, [handler]: StreamHandler[]) => {
      intercept(handler!, 'message', (call, [bytes]) => {
        count([bytes]);
        return call();
      });
      return call();
    });
    return stream;
  });
  intercept(ports.state, 'write', (call, args) => {
    calls.add('state transaction'); // LMDB's system calls are invisible to JavaScript
    if (args[1] !== undefined) args[1] = idle.inOrder(args[1]);
    return call();
  });
  intercept(ports.metrics, 'count', (call, [name, by, labels]) => {
    if (name === 'requests') requests.add(labels.api, by);
    return call();
  });
  return { ...ports, clock: time.clock, timers: time.watch(ports.timers) };
}
