import { type Configuration, InvalidSecuritySetting, listenerKey } from '@moldau/core';
import { listenerJaas } from './listener-jaas.ts';
import { PeerSasl } from './peer-sasl.ts';

/** The mechanisms whose JAAS configuration holds passwords. */
const MECHANISMS = ['SCRAM-SHA-512', 'SCRAM-SHA-256', 'PLAIN'];

/**
 * Sets up SASL between nodes from the JAAS configuration of the listener that the peer port uses. Throws if it has no
 * credentials.
 */
export function peerSaslFromJaas(configuration: Configuration, listener: string): PeerSasl {
  const isOfControllers = configuration['controller.listener.names'][0]?.toUpperCase() === listener;
  const setting = isOfControllers ? 'sasl.mechanism.controller.protocol' : 'sasl.mechanism.inter.broker.protocol';
  const named = configuration[setting]?.toUpperCase();
  if (named !== undefined && !MECHANISMS.includes(named))
    throw new InvalidSecuritySetting(
      `${setting} is ${named}, but nodes authenticate to each other only with a password`,
      `write one of ${MECHANISMS.join(', ')}`,
    );
  for (const mechanism of named === undefined ? MECHANISMS : [named]) {
    const { own, users } = listenerJaas(configuration, listener, mechanism) ?? {};
    if (own !== undefined) return new PeerSasl(own, users!);
  }
  const key = listenerKey(`${listener}.${named ?? MECHANISMS[0]}`, 'sasl.jaas.config');
  const module = named === 'PLAIN' ? 'plain.PlainLoginModule' : 'scram.ScramLoginModule';
  throw new InvalidSecuritySetting(
    'the peer port requires SASL, but this node has no user name and password',
    `set ${key}=org.apache.kafka.common.security.${module} required username="…" password="…";`,
  );
}
