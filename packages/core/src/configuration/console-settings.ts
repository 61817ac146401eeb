import type { Settings } from './setting.ts';

/** The console and the other pages of http.listener. */
// biome-ignore format: a row of facts, a row of meaning
export const consoleSettings = {
  'console.access': { type: 'enum', default: 'local', allowed: ['local', 'token', 'open', 'off'],
    meaning: 'Who enters the console while there are no logins. local: this machine, and others with the token; token: only with it; open: everybody; off: there is no console. A proxy on this machine that adds no header looks local: set token behind one.' },
  'console.token': { type: 'string', default: null, sensitive: true,
    meaning: 'Opens the console; unset: each node keeps one of its own in console.token in its directory.' },
  'console.hosts': { type: 'list', default: [],
    meaning: 'Names by which the console may be called, besides localhost and IP addresses.' },
  'console.read.only': { type: 'boolean', default: false,
    meaning: 'Whether the console refuses every change, whoever asks.' },
  'schema.registry.url': { type: 'string', default: null, sensitive: true,
    meaning: 'Where the console finds the schemas that records name, as http[s]://[user:password@]host:port.' },
  'http.open.pages': { type: 'list', default: [], allowed: ['/metrics'],
    meaning: 'Pages that need neither a login nor a right. /metrics opens /metrics/cluster too.' },
} as const satisfies Settings;
