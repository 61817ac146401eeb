// Writes format-23.tar.gz, with a node's `tls-stores.json`, and the directory `1` of another node, on which a table join
// has stored its deletion mark. Once the format is released, never replace that archive.
//
//   node scripts/bootstrap.js node test/released/write-format-23.ts
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { copyFileSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@moldau/client';
import { compactUntil } from '../kit/clusters/losing-cluster.ts';
import { NodeCluster } from '../kit/clusters/node-cluster.ts';
import { authorityOf, securedNodes, tlsSettings } from '../kit/clusters/secured-nodes.ts';
import { until } from '../kit/until.ts';
import { NODE_SETTINGS } from './format-14-application.ts';
import { orders, orderTea, prices, results, storedMark } from './format-23-application.ts';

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

await using plain = await NodeCluster.create({ ...NODE_SETTINGS, 'log.cleaner.backoff.ms': 50 }, [1]);
await plain.startReady([1]);
const shop = await plain.client([1]);
for (const each of [orders, results])
  await shop.admin.createTopic({ ...each, partitions: 1, configs: { 'retention.ms': '-1' } });
await shop.admin.createTopic({ ...prices, partitions: 1, configs: { 'cleanup.policy': 'compact' } });
await shop.producer().sendMany(['1', '2'].map((value) => ({ topic: prices, key: 'tea', value })));
await compactUntil(shop, prices.name, 'tea', 1, 0);
await orderTea(shop, join(plain.directory, 'state'), 'first');
assert((await storedMark(shop))! > 0);
await shop.close();
await plain.stop(1);

const archive = join(import.meta.dirname, 'format-23.tar.gz');
execFileSync('tar', ['-czf', archive, '--exclude=*-lock', '-C', home, FILE, '-C', plain.directory, '1']);
