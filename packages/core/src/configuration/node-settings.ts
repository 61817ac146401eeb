import { accessSettings } from './access-settings.ts';
import { consoleSettings } from './console-settings.ts';
import { groupSettings } from './group-settings.ts';
import { logSettings } from './log-settings.ts';
import { networkSettings } from './network-settings.ts';
import { quorumSettings } from './quorum-settings.ts';
import { replicationSettings } from './replication-settings.ts';
import { loginSettings } from './sasl-settings.ts';
import type { Settings } from './setting.ts';
import { tlsSettings } from './tls-settings.ts';

/** Every setting of a node, by Kafka's property name. */
export const nodeSettings = {
  ...quorumSettings,
  ...networkSettings,
  ...accessSettings,
  ...tlsSettings,
  ...loginSettings,
  ...consoleSettings,
  ...logSettings,
  ...replicationSettings,
  ...groupSettings,
} as const satisfies Settings;
