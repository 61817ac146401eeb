import type { Cluster, ConnectOptions } from '@moldau/client';
import type { TestCluster } from '@moldau/testing';

export const PASSWORD = 'hunter2';
export const PLAIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
const USERS = ['root', 'app', 'reader', 'viewer', 'worker'] as const;

/** The settings of a cluster with an authorizer and users of SASL/PLAIN. Only `root` is a super user. */
export const SECURED = {
  'authorizer.class.name': 'moldau',
  'super.users': 'User:root',
  'listener.security.protocol.map': 'PLAINTEXT:SASL_PLAINTEXT',
  'sasl.enabled.mechanisms': 'PLAIN',
  'listener.name.plaintext.plain.sasl.jaas.config': `${PLAIN} username="node" password="${PASSWORD}" ${USERS.map((user) => `user_${user}="${PASSWORD}"`).join(' ')};`,
};

export function userOf(
  cluster: TestCluster,
  username: (typeof USERS)[number],
  options: ConnectOptions = {},
): Promise<Cluster> {
  return cluster.client({
    securityProtocol: 'SASL_PLAINTEXT',
    saslMechanism: 'PLAIN',
    username,
    password: PASSWORD,
    ...options,
  });
}
