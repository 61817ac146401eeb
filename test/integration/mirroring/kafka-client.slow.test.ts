import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readKafkaClientFile } from '../../../packages/cli/src/client/kafka-client-file.ts';
import { promotedTopics } from '../../../packages/cli/src/copy/promoted-topics.ts';
import { KAFKA_USER } from '../../kit/clusters/apache-kafka.ts';
import type { NodeCluster } from '../../kit/clusters/node-cluster.ts';
import { authorityOf, securedNodes } from '../../kit/clusters/secured-nodes.ts';
import { securedClientSuite } from '../../kit/mirroring/secured-client-suite.ts';

describe('the Kafka protocol client against Moldau', () => {
  const protocols = ['PLAINTEXT', 'SSL', 'SASL_SSL'] as const;
  /** A node has one client listener, so each protocol has a cluster of its own. */
  const clusters: NodeCluster[] = [];

  beforeAll(async () => {
    const { username, password } = KAFKA_USER;
    for (const protocol of protocols) {
      const nodes = await securedNodes();
      clusters.push(nodes);
      const authority = authorityOf(clusters[0]!);
      await nodes.startReady([1], {
        'listener.security.protocol.map': `CLIENTS:${protocol}`,
        ...(protocol !== 'PLAINTEXT' && {
          'ssl.keystore.location': authority.issue({ name: protocol }).keystore,
          'ssl.truststore.location': authority.file,
        }),
        ...(protocol === 'SSL' && { 'ssl.client.auth': 'required' }),
        ...(protocol === 'SASL_SSL' && {
          'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-256,SCRAM-SHA-512',
          'add.scram': ['256', '512'].map((bits) => `SCRAM-SHA-${bits}=[name=${username},password=${password}]`).join(),
        }),
      });
    }
  });

  afterAll(async () => {
    for (const nodes of clusters) await nodes[Symbol.asyncDispose]();
  });

  function readFile(lines: readonly string[]) {
    const path = join(clusters[0]!.directory, 'own.properties');
    writeFileSync(path, lines.join('\n'));
    return readKafkaClientFile(path, '--from-config');
  }

  it.each(['SSL', 'SASL_SSL'] as const)('looks up promotion offsets with the same %s settings', async (protocol) => {
    const authority = authorityOf(clusters[0]!);
    const identity =
      protocol === 'SSL'
        ? [`ssl.keystore.location=${authority.issue({ name: 'copy' }).keystore}`]
        : [`username=${KAFKA_USER.username}`, `password=${KAFKA_USER.password}`];
    const settings = readFile([
      `bootstrap.servers=${clusters[protocols.indexOf(protocol)]!.address(1)}`,
      `security.protocol=${protocol}`,
      `ssl.truststore.location=${authority.file}`,
      ...identity,
    ]);
    await expect(promotedTopics({ ...settings, connectionSetupTimeoutMs: 50_000 }, 'other')).rejects.toThrow(
      'the source has no mirror',
    );
  });

  it.each([
    [['security.protocol=SASL_SSL', 'sasl.mechanism=OAUTHBEARER'], 'OAUTHBEARER is not supported'],
    [['security.protocol=SASL_SSL', 'sasl.mechanism=GSSAPI'], 'GSSAPI'],
    [['security.protocol=SASL_PLAINTEXT'], 'no credentials are set'],
    [['security.protocol=SSL', 'ssl.truststore.location=missing.pem'], 'missing.pem cannot be read'],
  ])('rejects a client file with %s', (lines, cause) => {
    expect(() => readFile(lines)).toThrow(new RegExp(`^--from-config .*own.properties: .*${cause}`));
  });

  securedClientSuite(() => ({
    directory: clusters[0]!.directory,
    authority: authorityOf(clusters[0]!),
    addressOf: (listener) => clusters[protocols.indexOf(listener)]!.address(1),
  }));
});
