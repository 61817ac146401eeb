// Runs before a node starts. It combines the chart's settings with the pod's identity and the Secrets, and writes
// server.properties and client.properties into the directory that its first argument names.
import { spawnSync } from 'node:child_process';
import { pbkdf2Sync, randomBytes } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { isIPv6 } from 'node:net';
import { join } from 'node:path';

const SCRAM_ITERATIONS = 4096;
const scramHashes = { 'SCRAM-SHA-256': ['sha256', 32], 'SCRAM-SHA-512': ['sha512', 64] };

const readJson = (name) => JSON.parse(readFileSync(join(import.meta.dirname, name), 'utf8'));
const { settings, podDomain, protocol, external, saslDirectory } = readJson('cluster.json');
const { POD_NAME: pod, POD_RACK: rack, HOST_IP: hostIP = '' } = process.env;
const id = Number(pod.slice(pod.lastIndexOf('-') + 1));
const host = `${pod}.${podDomain}`;

const server = {
  ...(rack && { 'broker.rack': rack }),
  ...settings,
  ...readFounders(),
  'node.id': id,
  'advertised.listeners': [`CLIENT://${host}:9092`, ...(external ? [`EXTERNAL://${externalAddress()}`] : [])].join(),
  'advertised.peer.listener': `${host}:9093`,
};
const client = { 'bootstrap.servers': `${host}:9092`, 'security.protocol': protocol };
if (protocol.endsWith('SSL'))
  for (const name of ['ssl.keystore.location', 'ssl.keystore.key.location', 'ssl.truststore.location'])
    client[name] = settings[name];
if (saslDirectory) addCredentials();
writeProperties('server.properties', server);
writeProperties('client.properties', client);
for (const directory of settings['log.dirs'].split(',').slice(1)) createLogDirectory(directory);

/**
 * A pod with an image from before `allowFounding` must be able to restart until the rollout reaches it. The Job is
 * `--strict`, so that an upgrade to such an image fails instead.
 */
function readFounders() {
  const founders = readJson('founders.json');
  const founding = 'controller.quorum.founding';
  if (!(founding in founders) || process.argv.includes('--strict')) return founders;
  if (/^moldau 0\.[0-2]\./.test(spawnSync('moldau', ['--version']).stdout)) {
    console.error('warning: this image is too old for allowFounding=false, which has no effect on this pod');
    delete founders[founding];
  }
  return founders;
}

/**
 * A node takes a missing log directory for an unmounted disk, and an empty one for a replaced disk. Kubernetes has
 * mounted every volume by now, so a directory can be missing only from a new one.
 */
function createLogDirectory(path) {
  try {
    mkdirSync(path);
  } catch {
    // It exists, this is the Job, which has no volumes, or the disk has failed, which the node reports.
  }
}

function externalAddress() {
  const name = external.host.replaceAll('{id}', id).replace('{hostIP}', isIPv6(hostIP) ? `[${hostIP}]` : hostIP);
  return `${name}:${external.type === 'NodePort' ? external.port + id : external.port}`;
}

function addCredentials() {
  const [username, password] = [readSecret('username'), readSecret('password')];
  if (/[";]|^\s|\s$/.test(username))
    fail('the username in the SASL Secret has a double quote, a semicolon or surrounding white space; remove it');
  // The salted form can express every password, whatever characters it has.
  const credentials = Object.entries(scramHashes).map(([mechanism, [hash, bytes]]) => {
    const salt = randomBytes(32);
    const salted = pbkdf2Sync(password, salt, SCRAM_ITERATIONS, bytes, hash).toString('base64');
    return `${mechanism}=[name="${username}",iterations=${SCRAM_ITERATIONS},salt="${salt.toString('base64')}",saltedpassword="${salted}"]`;
  });
  server['add.scram'] = credentials.join(' ');
  server['super.users'] = [`User:${username}`, settings['super.users']].filter(Boolean).join(';');
  if (protocol === 'SASL_PLAINTEXT')
    server['listener.name.peer.scram-sha-512.sasl.jaas.config'] = jaas('moldau-node', readSecret('node-password'));
  const mechanism = settings['sasl.enabled.mechanisms'].split(',').find((name) => name !== 'OAUTHBEARER');
  // Only the JAAS text keeps white space around a password.
  Object.assign(client, { 'sasl.mechanism': mechanism, 'sasl.jaas.config': jaas(username, password, mechanism) });
}

/** A Secret that was made from a file or with `echo` ends with a line break, which is not part of the value. */
function readSecret(key) {
  const text = readFileSync(join(saslDirectory, key), 'utf8').replace(/[\r\n]+$/, '');
  if (text === '') fail(`the key ${key} of the SASL Secret is empty; give it a value`);
  return text;
}

function jaas(username, password, mechanism) {
  const octal = (sign) => `\\${sign.charCodeAt(0).toString(8).padStart(3, '0')}`;
  const quoted = (text) => `"${text.replace(/["\\${}\r\n]/g, octal)}"`;
  const module = mechanism === 'PLAIN' ? 'plain.PlainLoginModule' : 'scram.ScramLoginModule';
  return `org.apache.kafka.common.security.${module} required username=${quoted(username)} password=${quoted(password)};`;
}

function writeProperties(name, properties) {
  const unicode = (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`;
  const escaped = (value) => `${value}`.replaceAll('\\', '\\\\').replace(/^ | $|[^ -~]/g, unicode);
  const lines = Object.entries(properties).map(([setting, value]) => `${setting}=${escaped(value)}\n`);
  writeFileSync(join(process.argv[2], name), lines.join(''), { mode: 0o600 });
}

function fail(message) {
  console.error(message);
  process.exit(2);
}
