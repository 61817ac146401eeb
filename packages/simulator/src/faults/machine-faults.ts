import type { Fault } from './fault-context.ts';

export const crash =
  (how: 'process' | 'power'): Fault =>
  (context, _random, target) => {
    if (target.incarnation === undefined) return undefined;
    target.crash(how);
    return () => context.start(target);
  };

/** The approximate number of disk operations in a compaction. The crash can happen at any of them. */
const COMPACTION_STEPS = 40;
/** The same for the replay of a journal and the recovery of the logs after it. */
const REPLAY_STEPS = 200;

/** Crashes the machine, and cuts its power again during the next start, while it replays its journal. */
export const crashInReplay: Fault = (context, random, target) => {
  if (target.incarnation === undefined) return undefined;
  target.crash(random.pick(['process', 'power'] as const));
  const fire = () => target.incarnation !== undefined && target.crash('power');
  target.disk.setTrigger({ path: '.journal', operations: random.integer(REPLAY_STEPS), fire });
  context.start(target);
  return () => {
    target.disk.setTrigger(undefined);
    context.start(target);
  };
};

/** Crashes the machine while compaction replaces segments with a cleaned one. */
export const crashInCompaction: Fault = (context, random, target) => {
  if (target.incarnation === undefined) return undefined;
  const how = random.pick(['process', 'power'] as const);
  const operations = random.integer(COMPACTION_STEPS);
  target.disk.setTrigger({ path: '.log.cleaned', operations, fire: () => target.crash(how) });
  return () => {
    target.disk.setTrigger(undefined);
    context.start(target);
  };
};

export const powerCutOfAll: Fault = (context) => {
  const running = context.machines.filter((machine) => machine.incarnation !== undefined);
  if (running.length === 0) return undefined;
  for (const machine of running) machine.crash('power');
  return () => {
    for (const machine of running) context.start(machine);
  };
};

/** Restarts all nodes one by one, as in an upgrade. */
export const rollingRestart: Fault = (context) =>
  context.members.every(({ machine, presence }) => machine.incarnation !== undefined || presence !== 'present')
    ? context.restartAll()
    : undefined;

export const orderlyRestart: Fault = (context, _random, target) => {
  if (target.incarnation === undefined) return undefined;
  context.restart(target);
  return () => {};
};

export const pause: Fault = (_context, random, target) => {
  if (target.incarnation === undefined) return undefined;
  target.pause(random.pick([100, 1000, 5000, 15_000]) * random.between(0.5, 1.5));
  return () => {};
};

/** The sessions of consumers and queue workers last up to 7 s, and transactions up to 8 s. */
const CLIENT_PAUSE_MS = [8500, 12_000] as const;

/** Pauses about half of the client machines, each beyond its sessions. The brokers of a mirror's source keep running. */
export const clientPause: Fault = (context, random) => {
  const { scheduler, network } = context;
  const running = context.clients.filter(({ incarnation }) => incarnation && !network.isListening(incarnation));
  const paused = running.filter(() => random.chance(0.5));
  for (const client of paused) {
    const pauseMs = random.between(...CLIENT_PAUSE_MS);
    client.pause(pauseMs);
    scheduler.after(pauseMs, client.incarnation!, 'resume', () => context.observed('client resumed'));
  }
  return paused.length === 0 ? undefined : () => {};
};

export const clockJump: Fault = (_context, random, target) => {
  target.wall.jump(random.pick([-86_400_000, -5000, 5000, 86_400_000]));
  return () => {};
};
