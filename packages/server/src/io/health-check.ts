// The health check of a container. It exits with 0 if the local node is ready. With the argument `/livez` it checks
// only that the node is alive.
import { readdirSync, readFileSync } from 'node:fs';
import { hasTls, resolveConfiguration } from '@moldau/core';
import { nodeListeners } from '../listeners.ts';
import { configurationSources, parseArguments } from './process/configuration-sources.ts';

const sources = configurationSources(parseArguments(nodeArguments()), process.env);
const { http, httpProtocol } = nodeListeners(resolveConfiguration(sources).configuration);
const { get } = process.getBuiltinModule(
  hasTls(httpProtocol) ? 'node:https' : 'node:http',
) as typeof import('node:https');
const path = process.argv[2] ?? '/readyz';
// The request carries no secret, and the certificate need not name the loopback address, so it is not verified.
const where = { host: http.host || '127.0.0.1', port: http.port, path, rejectUnauthorized: false };
const request = get(where, ({ statusCode }) => process.exit(statusCode === 200 ? 0 : 1));
request.on('error', () => process.exit(1));

/**
 * Returns the arguments of the running `moldau server`, or of a node of `moldau up`, because a properties file or
 * `--set` may change the HTTP port. Returns an empty list if there is no such process.
 */
function nodeArguments(): string[] {
  for (const name of readdirSync('/proc').filter((name) => /^\d+$/.test(name))) {
    const args = commandOf(name);
    const index = args.indexOf('server');
    if (index > 0 && /\b(?:cli\.js|bin\.ts)$/.test(args[index - 1]!)) return args.slice(index + 1);
    const program = args.findIndex((word) => word.endsWith('/moldau/lib/server.js'));
    if (program > 0) return args.slice(program + 1);
  }
  return [];
}

function commandOf(process: string): string[] {
  try {
    return readFileSync(`/proc/${process}/cmdline`, 'utf8').split('\0').slice(0, -1);
  } catch {
    return []; // the process has exited
  }
}
