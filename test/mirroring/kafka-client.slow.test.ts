import { afterAll, beforeAll, describe } from 'vitest';
import { SecuredNodes } from '../tls/secured-nodes.ts';
import { KAFKA_USER } from './kit/apache-kafka.ts';
import { securedClientSuite } from './kit/secured-client-suite.ts';

describe('the Kafka protocol client against Moldau', () => {
  const protocols = ['PLAINTEXT', 'SSL', 'SASL_SSL'] as const;
  /** A node has one client listener, so each protocol has a cluster of its own. */
  const clusters: SecuredNodes[] = [];

  beforeAll(async () => {
    const { username, password } = KAFKA_USER;
    for (const protocol of protocols) {
      const nodes = await SecuredNodes.plan(1);
      clusters.push(nodes);
      const { authority } = clusters[0]!;
      await nodes.start(1, {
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
      await nodes.ready(1);
    }
  });

  afterAll(async () => {
    for (const nodes of clusters) await nodes[Symbol.asyncDispose]();
  });

  securedClientSuite(() => ({
    directory: clusters[0]!.directory,
    authority: clusters[0]!.authority,
    addressOf: (listener) => clusters[protocols.indexOf(listener)]!.bootstrap(),
  }));
});
