// Loaded into a node with --import. It appends each host that the node resolves or connects to to the file HOSTS_LOG,
// and lets the call proceed only for the loopback address.
import dns from 'node:dns';
import { appendFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { Socket } from 'node:net';

function admit(host: string): void {
  appendFileSync(process.env.HOSTS_LOG!, `${host}\n`);
  if (host !== '127.0.0.1') throw new Error(`this node may reach only 127.0.0.1, and not ${host}`);
}

function watch<Owner extends object>(owner: Owner, name: keyof Owner, hostOf: (call: unknown[]) => string): void {
  owner[name] = new Proxy(owner[name] as Owner[keyof Owner] & (() => unknown), {
    apply(original, self, call) {
      admit(hostOf(call));
      return Reflect.apply(original, self, call);
    },
  });
}

watch(Socket.prototype, 'connect', (call) => {
  const [first, second] = call.flat();
  if (typeof first !== 'object') return String(typeof second === 'string' ? second : first);
  const { host = 'localhost', path } = first as { host?: string; path?: string };
  return path || host;
});
watch(dns, 'lookup', ([host]) => String(host));
watch(dns.promises, 'lookup', ([host]) => String(host));
syncBuiltinESMExports();
