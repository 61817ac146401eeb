// For the health check of a container: ends with 0 when the node that runs here is ready, or alive where the page `/livez` is
// asked for.
import { readdirSync, readFileSync } from 'node:fs';
import { hasTls, resolveConfiguration } from '@moldau/core';
import { nodeListeners } from '../listeners.ts';
import { configurationSources, parseWords } from './process/configuration-sources.ts';

const sources = configurationSources(parseWords(wordsOfNode()), process.env);
const { http, httpProtocol } = nodeListeners(resolveConfiguration(sources).configuration);
const { get } = process.getBuiltinModule(
  hasTls(httpProtocol) ? 'node:https' : 'node:http',
) as typeof import('node:https');
const path = process.argv[2] ?? '/readyz';
// It tells no secret, and the certificate need not name the address by which a node reaches itself.
const where = { host: http.host || '127.0.0.1', port: http.port, path, rejectUnauthorized: false };
const request = get(where, ({ statusCode }) => process.exit(statusCode === 200 ? 0 : 1));
request.on('error', () => process.exit(1));

/**
 * Those behind `moldau server`, or of a node of `moldau up`, for a file or `--set` may say where the page is. None when no such
 * process is found.
 */
function wordsOfNode(): string[] {
  for (const name of readdirSync('/proc').filter((name) => /^\d+$/.test(name))) {
    const words = commandOf(name);
    const place = words.indexOf('server');
    if (place > 0 && /\b(?:cli\.js|bin\.ts)$/.test(words[place - 1]!)) return words.slice(place + 1);
    const program = words.findIndex((word) => word.endsWith('/moldau/lib/server.js'));
    if (program > 0) return words.slice(program + 1);
  }
  return [];
}

function commandOf(process: string): string[] {
  try {
    return readFileSync(`/proc/${process}/cmdline`, 'utf8').split('\0').slice(0, -1);
  } catch {
    return []; // it has ended meanwhile
  }
}
