// With `--secure`, the cluster is secured before the tests begin. This environment variable then names its directory.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export const SECURED = 'CONFORMANCE_SECURED';

/** Returns the SDK's options for the secured cluster in `directory`, or no options for an unsecured cluster. */
export function sdkSecurity(directory = process.env[SECURED]) {
  if (directory === undefined) return {};
  return {
    securityProtocol: 'SASL_SSL',
    saslMechanism: 'SCRAM-SHA-512',
    sslTruststoreLocation: join(directory, 'security/ca.pem'),
    username: 'admin',
    password: read(directory, 'admin.password'),
  } as const;
}

export function kafkaJsSecurity(directory = process.env[SECURED]) {
  if (directory === undefined) return {};
  const sasl = { mechanism: 'scram-sha-512', username: 'admin', password: read(directory, 'admin.password') } as const;
  return { ssl: { ca: read(directory, 'ca.pem') }, sasl };
}

export function kcatSecurity(directory = process.env[SECURED]): string[] {
  return directory === undefined ? [] : ['-F', join(directory, 'security/kcat.conf')];
}

/** Returns the options for `https.get`, with the credentials of Prometheus. */
export function metricsSecurity(directory: string) {
  return { ca: read(directory, 'ca.pem'), auth: `prometheus:${read(directory, 'prometheus.password')}` };
}

function read(directory: string, name: string): string {
  return readFileSync(join(directory, 'security', name), 'utf8');
}
