// Measures SASL authentications per second at one broker, each on a new Kafka protocol connection.
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { Secret } from '@moldau/core';
import { plainClient, scramClient } from '@moldau/security';
import { ProcessCluster } from '../kit/clusters/process-cluster.ts';
import { commandLine } from '../kit/command-line.ts';
import { KafkaConversation } from '../kit/protocol/kafka-conversation.ts';

const AT_ONCE = 16;

const { logins } = commandLine('bench:logins', {
  logins: { type: 'number', default: 5000, describe: 'number of SCRAM authentications; PLAIN gets a tenth' },
});
const password = new Secret('her-own');
const settings = [
  'security.inter.broker.protocol=SASL_PLAINTEXT',
  'listener.name.sasl_plaintext.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=node password=node;',
  'listener.security.protocol.map=PLAINTEXT:SASL_PLAINTEXT',
  'sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512',
  `add.scram=SCRAM-SHA-512=[name=alice,password=${password.reveal()}]`,
];
const cluster = await ProcessCluster.up(['--nodes', '1', ...settings.flatMap((setting) => ['--set', setting])]);
const { pid, port } = cluster.node(1);
/** The node's user and system CPU time. Linux counts it in hundredths of a second. */
const cpuMs = () =>
  readFileSync(`/proc/${pid}/stat`, 'utf8')
    .replace(/.*\) /, '')
    .split(' ')
    .slice(11, 13)
    .reduce((sum, ticks) => sum + 10 * Number(ticks), 0);
const rounds = [
  [logins, () => scramClient('SCRAM-SHA-512', 'alice', password, { bytes: randomBytes })],
  [Math.ceil(logins / 10), () => plainClient('alice', password)],
] as const;
try {
  for (const [count, exchange] of rounds) {
    let left = count;
    const logIn = async () => {
      while (left-- > 0) {
        using client = await KafkaConversation.open(port);
        const response = await client.logIn(exchange());
        if (response === 'closed' || response.errorCode !== 0)
          throw new Error(`authentication failed: ${JSON.stringify(response)}`);
      }
    };
    const [began, before] = [performance.now(), cpuMs()];
    await Promise.all(Array.from({ length: AT_ONCE }, logIn));
    process.stdout.write(
      `${exchange().mechanism}: ${Math.round((1000 * count) / (performance.now() - began))} authentications a second, ${((cpuMs() - before) / count).toFixed(2)} ms of the node's CPU time each\n`,
    );
  }
} finally {
  await cluster.close();
}
