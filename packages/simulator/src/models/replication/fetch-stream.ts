import type { MessageStream, StreamHandler } from '@moldau/core';
import { methods } from '@moldau/rpc';
import type { Fetch } from './broker-events.ts';

/** A stream that does nothing, for other streams to extend. */
export const SILENT: MessageStream = {
  receive() {},
  send: () => true,
  end() {},
  cancel() {},
  pause() {},
  resume() {},
};

/** A follower's stream that captures its first fetch request, which is a full rather than an incremental one. */
export class FetchStream implements MessageStream {
  handler: StreamHandler | undefined;
  request: Fetch | undefined;

  receive(handler: StreamHandler): void {
    this.handler = handler;
  }
  send(bytes: Uint8Array): boolean {
    this.request ??= methods.Replication.Fetch.request.decode(bytes);
    return true;
  }
  break(): void {
    this.handler?.closed({ kind: 'unavailable', message: 'the stream of one fetch is over' });
  }
  end(): void {}
  cancel(): void {}
  pause(): void {}
  resume(): void {}
}
