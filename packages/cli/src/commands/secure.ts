import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { resolveConfiguration, splitAddress } from '@moldau/core';
import { shellWord } from '@moldau/operations/terminal';
import { type Cluster, type ClusterNode, readCluster } from '../cluster/cluster-file.ts';
import { readCommonSettings } from '../cluster/common-settings.ts';
import { directoryOption } from '../cluster/directory-option.ts';
import { isRunning, signalNode } from '../cluster/node-process.ts';
import { securityFiles, securityStage } from '../cluster/security-files.ts';
import type { Arguments, Help } from '../command.ts';
import { CommandFailure } from '../command-failure.ts';
import { clientLines } from '../secure/client-lines.ts';
import { isBroker, migrateToSecured } from '../secure/migrate-to-secured.ts';
import { shownCertificate } from '../secure/shown-certificate.ts';
import { writeCertificates } from '../secure/write-secrets.ts';
import { printJson, printNotice } from '../terminal/print.ts';

export const options = {
  ...directoryOption,
  renew: {
    type: 'boolean',
    default: false,
    describe: 'Issue new certificates to the nodes of a secured cluster, without a restart',
  },
  json: { type: 'boolean', default: false, describe: 'Print JSON: { bootstrap, authority, config, clients }' },
} as const;

export const help: Help = {
  notes: [
    'The command performs two rolling restarts. It fails if a node is not ready five minutes after its restart, ' +
      'or not in sync after five more. Run it again to continue.',
    'On a secured cluster, it only prints the client settings. `moldau up` and `moldau node start` find the ' +
      'generated files by themselves.',
    "The folder `security` holds `ca.pem`, `ca.key`, each node's key and certificate in `node-N.pem`, " +
      '`admin.password`, `prometheus.password` and `kcat.conf`. Only their owner can read the files with a ' +
      'key or a password.',
    'Change those passwords with `moldau users add NAME --dir DIR`, which updates these files and `admin.properties`.',
    "A node's certificate is valid for two years, for its hosts in `cluster.json`.",
    'The console port of `moldau up` stays plain HTTP on loopback, and requires the same login.',
  ],
  examples: [['Secure the cluster in ./data', 'moldau secure --dir data']],
};

/** How long to wait for a node to present its new certificate. Even without SIGHUP, it reloads its files every 10 s. */
const RENEW_MS = 15_000;
const POLL_MS = 50;
const ownSecurity =
  /^(?:ssl|sasl|listener|authorizer|super|security|peer\.(?:principals|security)|advertised\.listeners|inter\.broker)\b/;

/** Secures a running local cluster. If it is already secured, only prints how to connect. */
export async function run(args: Arguments<typeof options>): Promise<void> {
  const directory = resolve(args.dir);
  const cluster = readCluster(directory);

  const stage = securityStage(directory);
  if (args.renew && stage !== 'secured')
    throw new CommandFailure('rejected', `${directory} is not secured yet; leave out --renew`);
  if (stage === 'open') await checkCanSecure(directory, cluster);
  if (args.renew) await renew(directory, cluster.nodes);
  else if (stage !== 'secured') {
    checkAllRunning(directory, cluster.nodes);
    const interrupted = () => {
      printNotice(
        `securing is unfinished; start any stopped node, and run moldau secure --dir ${shellWord(directory)}`,
      );
      process.kill(process.pid, 'SIGINT');
    };
    process.once('SIGINT', interrupted);
    await migrateToSecured(directory, printNotice).finally(() => process.off('SIGINT', interrupted));
  }
  print(directory, cluster, args.json);
}

/** Rejects a cluster that spans several machines or has its own security settings. */
async function checkCanSecure(directory: string, cluster: Cluster): Promise<void> {
  if (typeof cluster.voters === 'object')
    throw new CommandFailure(
      'rejected',
      `${directory} is part of a cluster on several machines; secure it as described in docs/security/tls.md`,
    );
  const { file, sets, environment = {} } = await readCommonSettings(directory, cluster);
  const { given } = resolveConfiguration({ properties: readFileSync(file, 'utf8'), sets, environment });
  const own = [...given].filter((name) => ownSecurity.test(name));
  if (own.length > 0)
    throw new CommandFailure(
      'rejected',
      `the cluster already sets ${own.join(', ')}; restart it without those settings, or secure it as described in docs/security/tls.md`,
    );
}

function checkAllRunning(directory: string, nodes: readonly ClusterNode[]): void {
  const stopped = nodes.filter((node) => !isRunning(node));
  if (stopped.length === 0) return;
  const command = stopped.length === nodes.length ? 'up' : `node start ${stopped[0]!.id}`;
  throw new CommandFailure(
    'rejected',
    `node ${stopped[0]!.id} is not running; start it with moldau ${command} --dir ${shellWord(directory)}`,
  );
}

/** Renews the certificates without a restart. Resolves when each running node presents its new one. */
async function renew(directory: string, nodes: readonly ClusterNode[]): Promise<void> {
  await writeCertificates(directory, nodes);
  for (const node of nodes) {
    const { raw, validTo } = new X509Certificate(readFileSync(securityFiles(directory).keystore(node.id)));
    signalNode(node, 'SIGHUP');
    const end = performance.now() + RENEW_MS;
    while (isRunning(node) && !(await shownCertificate(splitAddress(node.http)))?.raw.equals(raw)) {
      if (performance.now() > end)
        throw new CommandFailure(
          'failed',
          `node ${node.id} still presents its old certificate; see ${node.dir}.log for the cause`,
        );
      await sleep(POLL_MS);
    }
    printNotice(`node ${node.id} has a certificate that is valid until ${validTo}`);
  }
}

function print(directory: string, { nodes }: Cluster, json: boolean): void {
  const brokers = nodes.filter(isBroker).map(({ client }) => client);
  const { authority, admin } = securityFiles(directory);
  const clients = clientLines(directory, brokers);
  if (json) return printJson({ bootstrap: brokers.join(','), authority, config: admin, clients });
  const blocks = Object.entries(clients).map(
    ([client, lines]) => `${client}:\n${lines.map((line) => `  ${line}\n`).join('')}`,
  );
  process.stdout.write(`The cluster is secured: clients must use TLS and authenticate. The user admin is a super user.

${blocks.join('\n')}
Create more users with moldau users add NAME, and give them permissions with moldau acls grant.
`);
}
