// A thread of the node that starts the console's worker and relays its messages. It exists because a fork blocks the
// calling thread, for a time that grows with the node's memory.
import { fork } from 'node:child_process';
import { setPriority } from 'node:os';
import type { Writable } from 'node:stream';
import { parentPort, workerData } from 'node:worker_threads';
import { BATCHES_FD } from './batch-pipe.ts';
import type { FromThread, FromWorker, ThreadData, ToThread, ToWorker } from './worker-messages.ts';

const HEAP_MIB = 256;
const NICENESS = 5;

const { program, registryUrl } = workerData as ThreadData;
const port = parentPort!;

const child = fork(program, [], {
  execArgv: [`--max-old-space-size=${HEAP_MIB}`],
  serialization: 'advanced',
  stdio: ['ignore', 'ignore', 'ignore', 'ipc', 'pipe'],
});
child.on('error', () => child.pid === undefined && ended('it cannot be started'));
child.on('exit', () => ended(`it may have needed more than ${HEAP_MIB} MiB of memory`));
child.on('message', (message) => port.postMessage(message as FromWorker satisfies FromThread));
if (child.pid !== undefined) serve(child.pid);

function serve(pid: number): void {
  const batches = child.stdio[BATCHES_FD] as Writable;
  batches.on('error', () => {}); // the exit event reports the failure
  child.send({ registryUrl } satisfies ToWorker);
  port.on('message', (message: ToThread) => {
    if (message === 'end') child.kill('SIGKILL');
    else if (message instanceof Uint8Array) batches.write(message);
    else child.send(message);
  });
  try {
    setPriority(pid, NICENESS);
  } catch {
    // The node already runs at a lower priority.
  }
}

function ended(why: string): void {
  port.postMessage({ kind: 'ended', why } satisfies FromThread);
  port.close();
}
