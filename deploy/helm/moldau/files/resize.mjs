// Runs before an upgrade or a rollback. It rejects changes that a rolling update cannot make. Then it admits the nodes
// that the release is to have, and decommissions the others, so that the StatefulSet removes only pods without replicas
// and votes.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';

/** The exit code of a command that was attempted and failed. Invalid settings have another one. */
const FAILED = 1;
/** What the command reports if a node responds, but the two do not accept each other's credentials. */
const CREDENTIALS_REJECTED =
  /authentication failed|rejected the (authentication|TLS handshake)|cannot prove|is not trusted|is for other hosts/;
/** What the command reports about settings that it does not need itself, such as the truststore of the object store. */
const WOULD_NOT_START = 'a node would not start with these settings';

const text = { type: 'string' };
const { values } = parseArgs({
  options: {
    'as-node': text,
    name: text,
    replicas: text,
    previous: text,
    timeout: text,
    'storage-class': text,
    'class-is-global': { type: 'boolean' },
  },
});
const replicas = Number(values.replicas);
const previousReplicas = Number(readPrevious('replicas') ?? 0);

checkChanges();
const list = moldauNode(['list', '--json'], 'pipe');
process.stderr.write(list.stderr);
if (![0, FAILED].includes(list.status) || list.stderr.includes(WOULD_NOT_START))
  fail('the nodes would reject the new settings, so the upgrade has changed nothing');
else if (list.status === 0) resize(JSON.parse(list.stdout).nodes);
else if (CREDENTIALS_REJECTED.test(list.stderr))
  fail(
    'the credentials in the Secret do not work with the running nodes, so a restarted pod could not rejoin; ' +
      'restore the Secret, or upgrade with --no-hooks and then delete all pods at once',
  );
else proceedWithoutController();

/** Returns a file of the installed revision, or undefined before the first installation. */
function readPrevious(name) {
  const path = join(values.previous, name);
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined;
}

function checkChanges() {
  const reject = (what, before, after, reason) => {
    if (before !== after) fail(`the upgrade would change ${what} from ${before} to ${after}, ${reason}`);
  };
  const replaced = 'which would replace the cluster with an empty one; keep the former fullnameOverride';
  reject('the name', readPrevious('name') ?? values.name, values.name, replaced);
  const current = readFileSync(join(import.meta.dirname, 'cluster.json'), 'utf8');
  // While pods of an older chart need their cluster.json, the ConfigMap has the installed one under another name.
  const installed = readPrevious('next-cluster.json') ?? readPrevious('cluster.json') ?? current;
  const [before, after] = [installed, current].map((json) => JSON.parse(json));
  const lost = 'so the nodes would no longer find each other; keep the former clusterDomain';
  reject("the pods' domain", before.podDomain, after.podDomain, lost);
  // This precedes every advice to reinstall, because no Job checks an installation.
  const [had, has] = [before, after].map(({ settings }) => settings['log.dirs'].split(','));
  if (has.length < had.length)
    fail(
      `the upgrade would change persistence.volumes from ${had.length} to ${has.length}, which takes replicas from all ` +
        `pods at once; keep the former value, or first empty ${had.slice(has.length).join(' and ')} on every pod as in ` +
        '"Remove a disk" in docs/operations/log-directories.md, and only then see "Reinstall" in docs/operations/kubernetes.md',
    );
  const reinstall = (keys) =>
    `which a rolling update cannot do; keep the former ${keys}, or see "Reinstall" in docs/operations/kubernetes.md`;
  reject('the security protocol', before.protocol, after.protocol, reinstall('tls.enabled and sasl.enabled'));
  reject('persistence.volumes', had.length, has.length, reinstall('value'));
  if (values['storage-class'] !== undefined && previousReplicas > 0) checkStorageClass(values['storage-class']);
}

/** A revision that records no class had a chart that ignored the global one. */
function checkStorageClass(name) {
  const installed = readPrevious('storageClass');
  const keepDefault = 'persistence.ignoreGlobalStorageClass=true';
  if (installed === undefined && values['class-is-global'])
    fail(
      `the claims may not have the global storage class ${name}, and Kubernetes cannot change their class; ` +
        `set ${keepDefault} if they have the default class, or else name theirs in persistence.storageClass`,
    );
  if (installed !== undefined && installed !== name)
    fail(
      `the upgrade would change the storage class that the ConfigMap ${values.name} records, which Kubernetes cannot do; ` +
        (installed
          ? `set persistence.storageClass=${installed}`
          : `set ${keepDefault} and remove persistence.storageClass`) +
        ', or add --no-hooks if you have deleted the StatefulSet',
    );
}

function resize(nodes) {
  const returning = nodes.filter(
    (node) => node.id < replicas && (node.state === 'decommissioned' || node.decommission),
  );
  if (returning.length > 0 && moldauNode(['recommission', ...returning.map(({ id }) => `${id}`)]).status !== 0)
    fail('the nodes were not recommissioned; run the upgrade again');
  if (nodes.some(({ id, state }) => id >= replicas && state !== 'decommissioned')) {
    const words = ['--all-except', `0-${replicas - 1}`, '--execute', '--wait', '--timeout', values.timeout];
    if (moldauNode(['decommission', ...words]).status !== 0)
      fail('no pod was removed; run the upgrade again when the reason above is gone, or keep the former replicas');
  }
  console.log(`the cluster is ready for replicas=${replicas}`);
}

/** An upgrade may be what repairs the cluster, so it proceeds unless it would remove pods that may hold data. */
function proceedWithoutController() {
  if (replicas < previousReplicas)
    fail(
      `no controller responds, so the data cannot move off the pods that replicas=${replicas} removes; ` +
        `repair the cluster with replicas=${previousReplicas} first, or skip this Job with --no-hooks`,
    );
  console.error('warning: no controller responds; the upgrade proceeds, because it removes no pod');
}

function moldauNode(words, output = 'inherit') {
  const options = { stdio: ['ignore', output, output], encoding: 'utf8', maxBuffer: 2 ** 28 };
  const result = spawnSync('moldau', ['node', ...words, '--as-node', values['as-node']], options);
  if (result.error) throw result.error;
  return result;
}

function fail(message) {
  console.error(message);
  process.exit(1);
}
