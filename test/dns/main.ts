// `npm run dns`: runs slow-dns.ts in network and mount namespaces of its own, where /etc/resolv.conf names the test's name server.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ignoreCallerSettings } from '../kit/caller-settings.ts';

const TIMEOUT_MS = 300_000;

ignoreCallerSettings();
const directory = mkdtempSync(join(tmpdir(), 'moldau-dns-'));
writeFileSync(join(directory, 'resolv.conf'), 'nameserver 127.0.0.1\noptions timeout:15 attempts:1\n');
// The PID namespace kills every node when the test exits.
const namespaces = ['--net', '--mount', '--propagation=private', '--pid', '--mount-proc', '--kill-child'];
const script = 'ip link set lo up && mount --bind "$1/resolv.conf" /etc/resolv.conf && exec "$2" "$3" "$1"';
const args = [directory, process.execPath, join(import.meta.dirname, 'slow-dns.ts')];
const { status, error } = spawnSync('unshare', [...namespaces, 'sh', '-c', script, 'sh', ...args], {
  stdio: 'inherit',
  timeout: TIMEOUT_MS,
  killSignal: 'SIGKILL',
});
rmSync(directory, { recursive: true, force: true });
if (error !== undefined) console.error(`${error.message}; this test needs Linux, root, unshare and ip`);
process.exitCode = status ?? 1;
