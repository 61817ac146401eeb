import { readFileSync } from 'node:fs';
import { methods } from '@moldau/rpc';
import type { NodeTransport } from './node-transport.ts';

const POLL_MS = 1000;

/**
 * Applies the network partitions that the Glass (the live cluster view, which can inject faults) requests for a node of
 * `moldau up`. `file` lists the ports that the node must not call, and the pid of the requesting process. The partition
 * ends when that process exits. SIGURG signals a change of the file; unlike most signals, it is ignored if no handler
 * is installed yet. `Broker.Watch` is exempt, so that the Glass can show the partition. Returns a function that stops
 * following the file.
 */
export function followCuts(file: string, transport: Pick<NodeTransport, 'cut'>): () => void {
  let timer: NodeJS.Timeout | undefined;
  const check = () => {
    clearTimeout(timer);
    const ports = cutPorts(file);
    if (ports.length === 0) return transport.cut(undefined);
    const { path } = methods.Broker.Watch;
    transport.cut((address, method) => method !== path && ports.some((port) => address.endsWith(`:${port}`)));
    timer = setTimeout(check, POLL_MS);
  };
  process.on('SIGURG', check);
  check();
  return () => {
    clearTimeout(timer);
    process.off('SIGURG', check);
  };
}

function cutPorts(file: string): readonly number[] {
  try {
    const { pid, ports } = JSON.parse(readFileSync(file, 'utf8')) as { pid: number; ports: number[] };
    process.kill(pid, 0);
    return [...ports];
  } catch {
    return []; // the file is missing, or its writer has exited
  }
}
