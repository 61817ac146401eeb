// A thread of the node that starts a worker process and relays its messages. It exists because a fork blocks the
// calling thread, for a time that grows with the node's memory.
import { fork } from 'node:child_process';
import { setPriority } from 'node:os';
import type { Writable } from 'node:stream';
import { parentPort, workerData } from 'node:worker_threads';
import { BYTES_FD, type FromThread, type FromWorker, HEAP_MIB, type ToThread } from './worker-messages.ts';

const NICENESS = 5;

const port = parentPort!;

const child = fork(workerData as string, [], {
  execArgv: [`--max-old-space-size=${HEAP_MIB}`],
  serialization: 'advanced',
  stdio: ['ignore', 'ignore', 'ignore', 'ipc', 'pipe'],
});
child.on('error', () => child.pid === undefined && ended(false));
child.on('exit', (_code, signal) => ended(['SIGKILL', 'SIGTERM', 'SIGINT', 'SIGHUP'].includes(signal ?? '')));
child.on('message', (message) => port.postMessage(message as FromWorker satisfies FromThread));
if (child.pid !== undefined) serve(child.pid);

function serve(pid: number): void {
  const pipe = child.stdio[BYTES_FD] as Writable;
  pipe.on('error', () => {}); // the exit event reports the failure
  port.on('message', (message: ToThread) => {
    if (message === 'end') child.kill('SIGKILL');
    // This thread rarely collects garbage, so it frees each piece itself.
    else if (message instanceof Uint8Array) pipe.write(message, () => (message.buffer as ArrayBuffer).transfer(0));
    else child.send(message);
  });
  try {
    setPriority(pid, NICENESS);
  } catch {
    // The node already runs at a lower priority.
  }
}

function ended(wasKilled: boolean): void {
  port.postMessage({ kind: 'ended', wasKilled } satisfies FromThread);
  port.close();
}
