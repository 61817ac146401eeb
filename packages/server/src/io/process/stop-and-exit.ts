import { type Logger, sleep, watchProgress } from '@moldau/core';
import type { MoldauNode } from '../../node.ts';
import { systemClock } from './clock.ts';
import { SystemTimers } from './timers.ts';

/** A shutdown takes as long as it needs. The process exits anyway once it has made no progress for this time. */
const STOP_STALL_MS = 14_000;
/** How long the last file operations may take before they count as hanging. */
const FILE_CALLS_MS = 1000;
const POLL_MS = 10;

interface Stoppable {
  readonly node: Pick<MoldauNode, 'shutdown'>;
  stop(): Promise<void>;
}

/** Stops the node, logs why the process exits, and ends it. A node that is still starting exits as in a crash. */
export async function stopAndExit(server: Stoppable | undefined, logger: Logger): Promise<never> {
  const time = { clock: systemClock, timers: new SystemTimers(systemClock) };
  if (server === undefined) logger.info('exiting before the node has started');
  else {
    const onStall = () => {
      const message = `exiting because the shutdown has made no progress for ${STOP_STALL_MS} ms; check the node's disks`;
      logger.error(message, { step: server.node.shutdown.step });
      exitWithoutThreads(1);
    };
    const watch = watchProgress(time, STOP_STALL_MS, () => server.node.shutdown.progress, onStall);
    await server.stop();
    watch.cancel();
    logger.info('exiting because the node has stopped');
  }
  for (const end = systemClock.now() + FILE_CALLS_MS; hasFileCalls(); await sleep(time, POLL_MS))
    if (systemClock.now() >= end) exitWithoutThreads(0);
  process.exit(0);
}

function hasFileCalls(): boolean {
  return process.getActiveResourcesInfo().some((kind) => kind.startsWith('FSReq') || kind === 'CloseReq');
}

/**
 * `process.exit` waits for the I/O threads, which a hanging mount blocks. Replacing the program ends them. SIGKILL is
 * only the fallback, because it sets no exit code, and PID 1 of a container cannot send it to itself.
 */
function exitWithoutThreads(code: number): void {
  try {
    process.execve?.(process.execPath, [process.execPath, '--eval', `process.exitCode = ${code}`], {});
  } finally {
    process.kill(process.pid, 'SIGKILL');
  }
}
