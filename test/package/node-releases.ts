import { join } from 'node:path';
import { BROKER_NODE_VERSIONS } from '../../packages/server/src/node-versions.ts';
import { CLIENT_NODE_VERSION } from '../../scripts/pack/contents.ts';
import { cachedFolder, install } from '../kit/installation.ts';
import { isFullRun } from './full-run.ts';

const NEWEST = { 22: '22.24.0', 24: '24.24.0', 26: '26.15.1' };
/** The newest is last. */
export const brokerVersions = isFullRun
  ? [...BROKER_NODE_VERSIONS, NEWEST[24], NEWEST[26]]
  : [BROKER_NODE_VERSIONS[0], NEWEST[26]];
/** The SDK runs on these, and also on the Node of each cluster. */
export const clientVersions = isFullRun ? [CLIENT_NODE_VERSION, NEWEST[22]] : [CLIENT_NODE_VERSION];

/** Installs that release of Node for Linux from npm into the user's cache, and returns the path of its binary. */
export async function nodeBinary(version: string): Promise<string> {
  const name = `node-linux-${process.arch}`;
  const flags = ['--ignore-scripts', '--no-save', '--no-package-lock', '--no-audit', '--no-fund'];
  const folder = await cachedFolder(`${name}-${version}`, (fresh) =>
    install('npm', ['install', ...flags, '--prefix', fresh, `${name}@${version}`]),
  );
  return join(folder, 'node_modules', name, 'bin/node');
}
