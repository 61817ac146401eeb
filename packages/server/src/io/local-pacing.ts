import { readFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import { isLoopback } from '@moldau/core';
import { descriptorOf } from './descriptor.ts';
import { libc } from './libc.ts';

const IPPROTO_TCP = 6;
const TCP_CONGESTION = 13;
/** Every Linux has it, and lets every process choose it. */
const UNPACED = Buffer.from('reno');

let usesBbr: boolean | undefined;

/**
 * BBR spaces the packets of a connection by a timer, to spare the routers on its way. Within one machine there are none, and
 * the timer is a third of what sending costs. Such a connection leaves BBR; all others keep what the system chose.
 */
export function endLocalPacing(socket: Socket): void {
  usesBbr ??= systemCongestionControl().startsWith('bbr');
  if (!usesBbr || !isLocal(socket.localAddress, socket.remoteAddress)) return;
  libc()?.setsockopt(descriptorOf(socket), IPPROTO_TCP, TCP_CONGESTION, UNPACED, UNPACED.length);
}

export function isLocal(localAddress: string | undefined, remoteAddress: string | undefined): boolean {
  return remoteAddress !== undefined && (remoteAddress === localAddress || isLoopback(remoteAddress));
}

/** Empty where the system does not tell. */
export function systemCongestionControl(): string {
  try {
    return readFileSync('/proc/sys/net/ipv4/tcp_congestion_control', 'latin1').trim();
  } catch {
    return '';
  }
}
