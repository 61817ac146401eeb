import { methods } from '@moldau/rpc';
import type { Fault } from './fault-context.ts';
import { watchFor } from './watch-for.ts';

const { Fetch, FetchSnapshot } = methods.Quorum;
/**
 * The range of the delay. Even with a fetch's wait time added, it usually stays below
 * `controller.quorum.fetch.timeout.ms`, so the node keeps following the quorum leader.
 */
const LAG_MS = [250, 800] as const;
/** Long enough for the quorum to write a snapshot and delete the log that the node lacks. */
const DOWNTIME_MS = [3500, 7000] as const;
const INTERRUPTIONS_MAX = 3;

/** The metadata log reaches one node late. All its other traffic, including its heartbeats, is on time. */
export const metadataLag: Fault = (context, random, target) => {
  const { network } = context;
  if (target.incarnation === undefined || target === context.leader('quorum')) return undefined;
  const lagMs = random.between(...LAG_MS);
  const stopDelaying = network.intercept(({ role, method, link }) => {
    const isMetadata = role === 'server' && (method === Fetch.path || method === FetchSnapshot.path);
    return isMetadata && link.to === target.name ? lagMs : 0;
  });
  let committedBefore = 0;
  const stopWatching = watchFor(context, 'stale active broker', () => {
    const node = context.nodeOn(target);
    const lacksLastSample = node?.broker?.state === 'active' && node.loader.image.endOffset < committedBefore;
    committedBefore = context.image.endOffset;
    return lacksLastSample;
  });
  return () => {
    stopDelaying();
    stopWatching();
  };
};

/** Keeps a node down until it needs a metadata snapshot, then interrupts the transfer with a reset or a crash. */
export const interruptedSnapshot: Fault = (context, random, target) => {
  const { network, scheduler } = context;
  if (target.incarnation === undefined) return undefined;
  target.crash('process');
  let pending = scheduler.after(random.between(...DOWNTIME_MS), scheduler.world, 'start', () => context.start(target));
  let left = 1 + random.integer(INTERRUPTIONS_MAX);
  let isInterrupted = false;
  const interrupt = (leader: string) => {
    const how = random.pick(['reset', 'reset', 'process', 'power'] as const);
    scheduler.trace.note(scheduler.now, scheduler.world, `snapshot transfer to ${target.name} ends by ${how}`);
    if (how === 'reset') network.breakConnections(target.name, leader);
    else target.crash(how);
    context.start(target);
  };
  const stopWatching = network.intercept(({ role, method, link }, bytes) => {
    if (role !== 'client' || method !== FetchSnapshot.path || link.from !== target.name) return 0;
    const { position } = FetchSnapshot.request.decode(bytes);
    if (position === 0 && isInterrupted) context.observed('snapshot restarted');
    if (position === 0) isInterrupted = false;
    else if (left > 0 && !isInterrupted && random.chance(0.5)) {
      left--;
      isInterrupted = true;
      pending.cancel();
      pending = scheduler.after(0, scheduler.world, 'interrupt a snapshot', () => interrupt(link.to));
    }
    return 0;
  });
  return () => {
    stopWatching();
    pending.cancel();
    context.start(target);
  };
};
