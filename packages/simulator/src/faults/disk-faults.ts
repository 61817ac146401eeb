import type { Fault } from './fault-context.ts';

export const slowDisk: Fault = (_context, random, target) => {
  target.disk.hang(random.pick([200, 2000, 12_000]) * random.between(0.5, 1.5));
  return () => {};
};

/** Fills the disk. Queued writes wait for space, and a node that cannot write its metadata log halts. */
export const fullDisk: Fault = (_context, random, target) => target.disk.fill(random.integer(20_000));

/** Fails one disk operation. The affected replicas stay offline until the node is restarted. */
export const diskError: Fault = (context, random, target) => {
  if (target.incarnation === undefined) return undefined;
  const operation = random.pick(['fdatasync', 'write', 'read'] as const);
  target.disk.failNext(operation, 'EIO', { path: operation !== 'read' && random.chance(0.4) ? '.journal' : '.log' });
  return () => {
    target.disk.failNoMore();
    target.crash('process');
    context.start(target);
  };
};

export const diskLost: Fault = (context, _random, target) => (context.replaceDisk(target) ? () => {} : undefined);

/** Flips one bit of flushed data, possibly while the node is running. */
export const flippedBit: Fault = ({ diskPolicy }, random, target) => {
  const spare = diskPolicy.spareFile(target, random);
  const flushed = Math.min(spare?.file.size ?? 0, spare?.file.firstUnflushed ?? Number.POSITIVE_INFINITY);
  if (spare === undefined || flushed === 0) return undefined;
  spare.file.flipBit(random.integer(flushed), random.integer(8));
  return () => {};
};

/** Crashes the node, and deletes or truncates one of its files. */
export const lostFile: Fault = (context, random, target) => {
  const spare = target.incarnation && context.diskPolicy.spareFile(target, random);
  if (spare === undefined) return undefined;
  target.crash('process');
  if (random.chance(0.5)) target.disk.tree.lose(spare.path);
  else spare.file.cutOff(random.integer(spare.file.size));
  return () => context.start(target);
};

/**
 * Crashes the node and simulates a file restored from an old backup: valid, but only as long as at an earlier flush.
 */
export const staleFile: Fault = (context, random, target) => {
  const spare = target.incarnation && context.diskPolicy.spareFile(target, random);
  const sizes = spare?.file.previousSizes ?? [];
  if (spare === undefined || sizes.length === 0) return undefined;
  target.crash('process');
  spare.file.cutOff(random.pick(sizes));
  return () => context.start(target);
};
