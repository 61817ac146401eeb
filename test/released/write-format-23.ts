// Writes format-23.tar.gz, with a node's `tls-stores.json`. Once the format is released, never replace that archive.
//
//   node scripts/bootstrap.js node test/released/write-format-23.ts
import { execFileSync } from 'node:child_process';
import { copyFileSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@moldau/client';
import { authorityOf, securedNodes, tlsSettings } from '../kit/clusters/secured-nodes.ts';
import { until } from '../kit/until.ts';

const FILE = 'tls-stores.json';

await using nodes = await securedNodes();
await nodes.startReady([1], { ...tlsSettings(nodes, 1), 'listener.security.protocol.map': 'CLIENTS:SSL' });
const authority = authorityOf(nodes);
await using client = await connect({
  bootstrap: nodes.address(1),
  securityProtocol: 'SSL',
  sslTruststoreLocation: authority.file,
});
const next = join(nodes.directory, 'next.pem');
copyFileSync(authority.issue({ name: 'node-1' }).keystore, next);
const set = { 'listener.name.clients.ssl.keystore.location': next };
await client.admin.alterConfigs({ type: 'broker', name: '1' }, { set });
const home = join(nodes.directory, '1');
await until(`${FILE} is written`, () => existsSync(join(home, FILE)));
execFileSync('tar', ['-czf', join(import.meta.dirname, 'format-23.tar.gz'), '-C', home, FILE]);
