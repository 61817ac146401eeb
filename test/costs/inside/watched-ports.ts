import type { Ports, StreamHandler } from '@moldau/core';
import type { HeldTime } from './held-time.ts';
import { intercept } from './intercept.ts';
import type { Rest } from './rest.ts';
import type { Tally } from './tally.ts';

export interface Watchers {
  readonly time: HeldTime;
  readonly rest: Rest;
  readonly calls: Tally;
  /** Of clients, by API. */
  readonly requests: Tally;
  /** Between nodes, by method. */
  readonly messages: Tally;
  readonly messageBytes: Tally;
}

/** The ports of a node, doing what they did and telling of it. */
export function watchedPorts(ports: Ports, { time, rest, calls, requests, messages, messageBytes }: Watchers): Ports {
  // Who opens a stream sees both of its directions.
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
    calls.add('state transaction'); // LMDB makes its calls where JavaScript does not see them
    if (args[1] !== undefined) args[1] = rest.inOrder(args[1]);
    return call();
  });
  intercept(ports.metrics, 'count', (call, [name, by, labels]) => {
    if (name === 'requests') requests.add(labels.api, by);
    return call();
  });
  return { ...ports, clock: time.clock, timers: time.watch(ports.timers) };
}
