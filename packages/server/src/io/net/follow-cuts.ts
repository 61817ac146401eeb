import { readFileSync } from 'node:fs';
import { methods } from '@moldau/rpc';
import type { NodeTransport } from './node-transport.ts';

const LOOK_MS = 1000;

/**
 * The cuts of the glass, for a node that `moldau up` has started. `file` names the ports that it must not call, and the process
 * that wants it so: a cut ends with that process. SIGURG says that the file has changed; a node that does not listen for it yet
 * takes no harm. `Broker.Watch` goes through all cuts, for they are there to be looked at. Answers how to stop.
 */
export function followCuts(file: string, transport: Pick<NodeTransport, 'cut'>): () => void {
  let timer: NodeJS.Timeout | undefined;
  const look = () => {
    clearTimeout(timer);
    const ports = cutPorts(file);
    if (ports.length === 0) return transport.cut(undefined);
    const { path } = methods.Broker.Watch;
    transport.cut((address, method) => method !== path && ports.some((port) => address.endsWith(`:${port}`)));
    timer = setTimeout(look, LOOK_MS);
  };
  process.on('SIGURG', look);
  look();
  return () => {
    clearTimeout(timer);
    process.off('SIGURG', look);
  };
}

function cutPorts(file: string): readonly number[] {
  try {
    const { pid, ports } = JSON.parse(readFileSync(file, 'utf8')) as { pid: number; ports: number[] };
    process.kill(pid, 0);
    return [...ports];
  } catch {
    return []; // no file, or its writer has ended
  }
}
