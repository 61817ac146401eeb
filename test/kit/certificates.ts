import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { newAuthority, newCertificate } from '../../packages/cli/src/secure/certificates.ts';

/** Paths of PEM files. */
export interface Issued {
  /** The key and the certificate in one file, for `ssl.keystore.location` with `ssl.keystore.type=PEM`. */
  readonly keystore: string;
  readonly key: string;
  readonly certificate: string;
}

export interface Authority {
  /** The CA certificate, for `ssl.truststore.location`. */
  readonly file: string;
  /** Issues a certificate for `User:CN=NAME`, by default for localhost and 60 days. It replaces files of that name. */
  issue(options: { readonly name: string; readonly hosts?: readonly string[]; readonly days?: number }): Issued;
}

/** Creates a certificate authority that writes its files into `directory`. */
export function makeAuthority(directory: string, name = 'authority'): Authority {
  mkdirSync(directory, { recursive: true });
  const write = (file: string, text: string) => {
    const path = join(directory, file);
    writeFileSync(`${path}.next`, text, { mode: 0o600 });
    renameSync(`${path}.next`, path);
    return path;
  };
  const authority = newAuthority({ name, days: 365 });
  return {
    file: write(`${name}.pem`, authority.certificate),
    issue({ name, hosts = ['localhost', '127.0.0.1'], days = 60 }) {
      const { key, certificate } = newCertificate({ name, hosts, days }, authority);
      return {
        keystore: write(`${name}.pem`, key + certificate),
        key: write(`${name}.key`, key),
        certificate: write(`${name}.crt`, certificate),
      };
    },
  };
}
