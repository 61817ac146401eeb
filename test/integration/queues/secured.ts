import type { Cluster } from '@moldau/client';
import type { TestCluster } from '@moldau/testing';

export const PASSWORD = 'hunter2';
const USERS = ['root', 'worker'] as const;

/** The settings of a cluster with an authorizer, the super user `root`, and the user `worker`. */
export const SECURED = {
  'authorizer.class.name': 'moldau',
  'super.users': 'User:root',
  'offsets.topic.num.partitions': 1,
  'listener.security.protocol.map': 'PLAINTEXT:SASL_PLAINTEXT',
  'sasl.enabled.mechanisms': 'PLAIN',
  'listener.name.plaintext.plain.sasl.jaas.config': `org.apache.kafka.common.security.plain.PlainLoginModule required username="node" password="${PASSWORD}" ${USERS.map((user) => `user_${user}="${PASSWORD}"`).join(' ')};`,
};

export function userOf(cluster: TestCluster, username: (typeof USERS)[number]): Promise<Cluster> {
  return cluster.client({ securityProtocol: 'SASL_PLAINTEXT', saslMechanism: 'PLAIN', username, password: PASSWORD });
}
