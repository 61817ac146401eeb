import { readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { fileURLToPath } from 'node:url';
import { decodeText, systemProperties } from '@moldau/core';
import { type JaasModule, readJaasFile } from '../jaas.ts';
import { expandProperties } from '../jaas-placeholders.ts';

/** The sections of the file that `java.security.auth.login.config` names by path or URL. Throws a JaasError or an I/O error. */
export function jaasSections(location: string): Map<string, JaasModule[]> {
  const expanded = expandProperties(location, javaProperties());
  // Java reads `file:jaas.conf` as a relative path.
  const path = /^file:\//.test(expanded) ? fileURLToPath(expanded) : expanded.replace(/^file:/, '');
  return readJaasFile(decodeText(readFileSync(path)).text);
}

/** The system properties that a JAAS file may refer to. */
export function javaProperties(): Map<string, string> {
  const builtIn = { 'user.home': homedir(), 'user.dir': process.cwd(), 'file.separator': '/' };
  return new Map([...Object.entries(builtIn), ...systemProperties(process.env.KAFKA_OPTS)]);
}
