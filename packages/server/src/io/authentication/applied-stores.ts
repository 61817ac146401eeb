// A node needs its certificates before it has the metadata, and the files in its static settings may have expired or be
// gone. So it keeps the dynamic keystore and truststore settings that it has applied in its home directory. They are
// in a file of their own, because a command with `--as-node` needs them while the node has locked its state store.
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { InvalidSecuritySetting, type Logger } from '@moldau/core';
import { ResourceType } from '@moldau/metadata';
import type { MoldauNode } from '../../node.ts';
import { type DynamicSetting, dynamicSettings } from '../../settings-check.ts';
import type { SecuredPorts } from './secured-ports.ts';

interface AppliedStores {
  readonly settings: Readonly<Record<string, string>>;
  /** The end of the metadata in which the node found them. */
  readonly offset: number;
}

const FILE = 'tls-stores.json';

/** Throws if the file is unreadable, because the configured truststore may contain an authority that was dropped (W12). */
export function readAppliedStores(directory: string): AppliedStores {
  try {
    const { settings = {}, offset = 0 } = JSON.parse(readFileSync(join(directory, FILE), 'utf8'));
    return { settings: { ...settings }, offset };
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return { settings: {}, offset: 0 };
    throw new InvalidSecuritySetting(
      `${join(directory, FILE)} cannot be read, so the truststore in use is unknown: ${message}`,
      'restore the file, or remove it to start with the configured stores',
    );
  }
}

/** Applies the dynamic settings from now on. Metadata that is older than the applied settings does not undo them. */
export function followStores(
  security: Pick<SecuredPorts, 'follow' | 'reload'>,
  node: MoldauNode,
  directory: string,
  logger: Logger,
): void {
  const { loader, identity } = node;
  let stored = readAppliedStores(directory);
  let isCurrent = false;
  const dynamic: DynamicSetting = (name) => {
    // A recovery of the quorum can shorten the metadata log, so the offset alone may never be reached.
    isCurrent ||= loader.image.endOffset >= stored.offset || (node.broker !== undefined && node.isReady);
    return isCurrent ? dynamicSettings(loader.image, identity.nodeId)(name) : stored.settings[name];
  };
  security.follow(dynamic, (settings) => {
    if (!isCurrent || JSON.stringify(settings) === JSON.stringify(stored.settings)) return;
    const next = { settings, offset: loader.image.endOffset };
    try {
      writeAppliedStores(join(directory, FILE), next);
      stored = next;
    } catch (error) {
      logger.warn(
        `cannot write ${FILE}, so a restart would use the previous keystore and truststore: ${(error as Error).message}`,
      );
    }
  });
  loader.listen((_image, { configs }) => {
    if (!isCurrent || [...configs].some(({ type }) => type === ResourceType.BROKER)) security.reload();
  });
}

function writeAppliedStores(path: string, stores: AppliedStores): void {
  if (Object.keys(stores.settings).length === 0) return rmSync(path, { force: true });
  writeFileSync(`${path}.next`, JSON.stringify(stores), { flush: true });
  renameSync(`${path}.next`, path);
}
