import type { Configuration, Logger } from '@moldau/core';
import { NATIVE_CALLS } from './fatal-calls.ts';
import { probeDirectReads } from './probe-direct-reads.ts';
import { type NativeCalls, probeNativeCalls } from './probe-native-calls.ts';

/** Runs the probes of docs/operations/native-calls.md and logs their results in one line. */
export async function probePlatform(
  { configuration, logger }: { readonly configuration: Configuration; readonly logger: Logger },
  directory: string,
  hasTls: boolean,
): Promise<NativeCalls> {
  const [calls, directReads, directTlsReads] = await Promise.all([
    probeNativeCalls(configuration, directory),
    probeDirectReads('plaintext'),
    hasTls ? probeDirectReads('tls') : undefined,
  ]);
  const reasons = [
    ...NATIVE_CALLS.map((name) => [name, calls.notInUse[name]] as const),
    ...Object.entries({ directReads, ...(hasTls && { directTlsReads }) }),
  ];
  logger.info('native calls', {
    inUse: reasons.filter(([, reason]) => reason === undefined).map(([name]) => name),
    notInUse: Object.fromEntries(reasons.filter(([, reason]) => reason !== undefined)),
  });
  return calls;
}
