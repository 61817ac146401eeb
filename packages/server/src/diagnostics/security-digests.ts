// The static settings that authentication and authorization read, in a form in which `moldau doctor` can compare nodes.
import { hash } from 'node:crypto';
import {
  type Configuration,
  hasSasl,
  hasTls,
  listenerSetting,
  listenerSettingName,
  nodeSettings,
  type SecurityProtocol,
} from '@moldau/core';
import { type ClusterImage, nodeSetting } from '@moldau/metadata';
import { hasOwnHttpSasl, nodeListeners } from '../listeners.ts';

type Name = keyof Configuration;
type Entry = readonly [name: string, value: unknown];

/** Returns the clients that a listener admits by the files that it has loaded. */
export type Admitted = (listener: string) => {
  /** The names in the JAAS configuration. */
  readonly plainUsers?: readonly string[] | undefined;
  /** The trusted certificates, as PEM. */
  readonly authorities?: readonly string[] | undefined;
};

const OF_EVERY_NODE: readonly Name[] = [
  'peer.security.migration',
  'audit.log',
  'console.access',
  'console.read.only',
  'http.open.pages',
];
const OF_BROKERS: readonly Name[] = ['quota.window.num', 'quota.window.size.seconds'];
const OF_CONTROLLERS: readonly Name[] = ['controller.quota.window.num', 'controller.quota.window.size.seconds'];
/** The location of the issuer's keys, and how often they are read, may depend on the machine. */
const OF_TOKENS = Object.keys(nodeSettings).filter((name) => /^sasl\.oauthbearer\.(?!jwks|jwt)/.test(name)) as Name[];

/**
 * Returns a digest of each setting that this node applies. A node omits those that it does not, such as the settings of
 * a listener that it lacks. They are digests because a report needs no DescribeConfigs. No secret goes into one.
 */
export function securityDigests(
  { configs }: Pick<ClusterImage, 'configs'>,
  configuration: Configuration,
  admitted: Admitted,
): Record<string, string> {
  const roles: readonly string[] = configuration['process.roles'];
  const hasAuthorizer = configuration['authorizer.class.name'] !== '';
  const names: Name[] = [
    ...OF_EVERY_NODE,
    ...(roles.includes('broker') ? OF_BROKERS : []),
    ...(roles.includes('controller') ? OF_CONTROLLERS : []),
  ];
  const members = nodeSetting(configs, configuration, 'role.members');
  const ofAuthorizer: Entry[] = [
    ['super.users', principalsIn(configuration['super.users'])],
    ['allow.everyone.if.no.acl.found', configuration['allow.everyone.if.no.acl.found']],
    // A dedicated controller needs no roles of its own, because brokers forward theirs.
    ...(members.length > 0 || roles.includes('broker') ? [['role.members', members] as const] : []),
  ];
  const entries: Entry[] = [
    ['authorizer.class.name', hasAuthorizer],
    ...(hasAuthorizer ? ofAuthorizer : []),
    ['peer.principals', principalsIn(configuration['peer.principals'] ?? '')],
    ...names.map((name): Entry => [name, configuration[name]]),
    ...listenerEntries(configuration, admitted),
  ];
  return Object.fromEntries(entries.map(([name, value]) => [name, digestOf(value)]));
}

function listenerEntries(configuration: Configuration, admitted: Admitted): Entry[] {
  const { clients, httpProtocol } = nodeListeners(configuration);
  const http = hasTls(httpProtocol) ? certificateEntries(configuration, 'HTTP', 'SASL_SSL', admitted) : [];
  return [
    ...clients.flatMap(({ name, protocol }): Entry[] => [
      [`the security protocol of listener ${name}`, protocol],
      ...(hasTls(protocol) ? certificateEntries(configuration, name, protocol, admitted) : []),
      ...(hasSasl(protocol) ? saslEntries(configuration, name, admitted) : []),
    ]),
    ...(clients.length > 0 ? [['the security protocol of listener HTTP', hasTls(httpProtocol)] as const] : []),
    ...http,
    ...(hasOwnHttpSasl(configuration) ? saslEntries(configuration, 'HTTP', admitted) : []),
  ];
}

/** The node-wide `ssl.client.auth` applies only to a listener with the protocol SSL. */
function certificateEntries(
  configuration: Configuration,
  listener: string,
  protocol: SecurityProtocol,
  admitted: Admitted,
): Entry[] {
  const [clientAuth, rules] = ['ssl.client.auth', 'ssl.principal.mapping.rules'] as const;
  const applies = protocol === 'SSL' || listenerSettingName(configuration, clientAuth, listener) !== clientAuth;
  const wanted = (applies && listenerSetting(configuration, clientAuth, listener).toLowerCase()) || 'none';
  const mapping = listenerSetting(configuration, rules, listener).replace(/\s*,\s*(?=RULE:|DEFAULT)/g, ',');
  const entries: Entry[] = [[`${clientAuth} of listener ${listener}`, wanted]];
  if (wanted === 'none') return entries;
  return [
    ...entries,
    [`${rules} of listener ${listener}`, mapping],
    [`the truststore of listener ${listener}`, admitted(listener).authorities ?? []],
  ];
}

function saslEntries(configuration: Configuration, listener: string, admitted: Admitted): Entry[] {
  const mechanisms = listenerSetting(configuration, 'sasl.enabled.mechanisms', listener).map((its) =>
    its.toUpperCase(),
  );
  const ofMechanism = (mechanism: string): Name[] => [
    'connections.max.reauth.ms',
    ...(mechanism === 'PLAIN' ? (['sasl.plain.requires.tls'] as const) : []),
    ...(mechanism === 'OAUTHBEARER' ? OF_TOKENS : []),
  ];
  const users = admitted(listener).plainUsers;
  return [
    [`sasl.enabled.mechanisms of listener ${listener}`, mechanisms],
    ...(users && mechanisms.includes('PLAIN')
      ? [[`the list of PLAIN users of listener ${listener}`, users] as const]
      : []),
    ...mechanisms.flatMap((mechanism) =>
      ofMechanism(mechanism).map(
        (name): Entry => [
          `${name} for ${mechanism} of listener ${listener}`,
          listenerSetting(configuration, name, listener, mechanism),
        ],
      ),
    ),
  ];
}

function principalsIn(list: string): string[] {
  return list.split(';').flatMap((principal) => principal.trim() || []);
}

/** The order of a list does not matter. */
function digestOf(value: unknown): string {
  return hash('sha256', JSON.stringify(Array.isArray(value) ? [...new Set(value)].sort() : value)).slice(0, 12);
}
