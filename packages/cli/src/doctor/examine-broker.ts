import type { Cluster, ClusterDescription } from '@moldau/client';
import { distinctBy, hasTls } from '@moldau/core';
import { type ExaminedBroker, listenersIn } from '@moldau/operations';
import { shownCertificate } from '../secure/shown-certificate.ts';

/**
 * Fetches a broker's settings, and the expiry dates of the certificates that its client listeners present. Returns
 * undefined if DescribeConfigs fails or is denied.
 */
export async function examineBroker(
  cluster: Cluster,
  { id, host }: ClusterDescription['brokers'][number],
  timeoutMs: number,
): Promise<ExaminedBroker | undefined> {
  const [description] = await cluster.admin
    .describeConfigs([{ type: 'broker', name: String(id) }], { timeoutMs })
    .catch(() => []);
  if (description === undefined || description.entries.length === 0) return undefined;
  const settings = new Map(
    description.entries.flatMap(({ name, value }) => (typeof value === 'string' ? [[name, value] as const] : [])),
  );
  const listeners = ['listeners', 'advertised.listeners'].flatMap((setting) => listenersIn(settings, setting));
  const reached = distinctBy(listeners, (listener) => listener.name);
  const certificates = await Promise.all(
    reached
      .filter(({ protocol }) => hasTls(protocol))
      .map((listener) =>
        shownCertificate(['', '0.0.0.0', '::'].includes(listener.host) ? { ...listener, host } : listener),
      ),
  );
  return { id, settings, certificateEnds: certificates.flatMap((certificate) => certificate?.validToDate ?? []) };
}
