import type { MessageStream, Ports, Transport } from '@moldau/core';

/** Returns a transport on which a stream fails as unreachable if `reasonAgainst` gives a reason. */
export function restrictedTransport(
  { transport, clock, timers }: Pick<Ports, 'transport' | 'clock' | 'timers'>,
  reasonAgainst: (address: string, path: string) => string | undefined,
): Transport {
  const unreachable = (message: string): MessageStream => ({
    receive: (handler) => void timers.at(clock.now(), () => handler.closed({ kind: 'unreachable', message })),
    send: () => true,
    end() {},
    cancel() {},
    pause() {},
    resume() {},
  });
  return {
    open(address, path, traffic) {
      const reason = reasonAgainst(address, path);
      return reason === undefined ? transport.open(address, path, traffic) : unreachable(reason);
    },
  };
}
