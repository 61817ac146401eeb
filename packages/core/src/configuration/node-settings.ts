import { accessSettings } from './access-settings.ts';
import { balancerSettings } from './balancer-settings.ts';
import { consoleSettings } from './console-settings.ts';
import { groupSettings } from './group-settings.ts';
import { logSettings } from './log-settings.ts';
import { mirrorSettings } from './mirror-settings.ts';
import { networkSettings } from './network-settings.ts';
import { quorumSettings } from './quorum-settings.ts';
import { remoteStorageSettings } from './remote-storage-settings.ts';
import { replicationSettings } from './replication-settings.ts';
import { saslSettings } from './sasl-settings.ts';
import type { Settings } from './setting.ts';
import { shareSettings } from './share-settings.ts';
import { tlsSettings } from './tls-settings.ts';

/** The node settings by subject. Each table becomes one or more sections of docs/reference/configuration.md. */
export const nodeSettingTables = {
  quorum: quorumSettings,
  network: networkSettings,
  access: accessSettings,
  tls: tlsSettings,
  sasl: saslSettings,
  console: consoleSettings,
  log: logSettings,
  remoteStorage: remoteStorageSettings,
  replication: replicationSettings,
  balancer: balancerSettings,
  group: groupSettings,
  share: shareSettings,
  mirror: mirrorSettings,
} as const;

/** Every setting of a node, by Kafka's property name. */
export const nodeSettings = {
  ...quorumSettings,
  ...networkSettings,
  ...accessSettings,
  ...tlsSettings,
  ...saslSettings,
  ...consoleSettings,
  ...logSettings,
  ...remoteStorageSettings,
  ...replicationSettings,
  ...balancerSettings,
  ...groupSettings,
  ...shareSettings,
  ...mirrorSettings,
} as const satisfies Settings;
