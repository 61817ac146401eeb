import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';
import { type BrowserServer, chromium } from 'playwright-core';
import { debianPackage } from '../installation.ts';

/** Starts the browser that `CHROMIUM` names, or else `chromium` on the path. All later visits use it. */
export async function startChromium(): Promise<BrowserServer> {
  await installChromium();
  const server = await chromium.launchServer({
    executablePath: process.env.CHROMIUM || onPath()!,
    host: '127.0.0.1',
    chromiumSandbox: process.getuid?.() !== 0,
    args: ['--disable-gpu', '--disable-quic'],
  });
  process.env.MOLDAU_BROWSER = server.wsEndpoint();
  return server;
}

/** Installs Debian's Chromium, unless `CHROMIUM` names a browser or the path has one. */
export async function installChromium(): Promise<void> {
  if (!process.env.CHROMIUM && onPath() === undefined)
    await debianPackage('chromium fonts-dejavu-core', 'chromium', '--version');
}

/** Vitest's global setup: one browser for all files. */
export async function setup(): Promise<() => Promise<void>> {
  const server = await startChromium();
  return () => server.close();
}

function onPath(): string | undefined {
  const places = (process.env.PATH ?? '').split(delimiter).map((folder) => join(folder, 'chromium'));
  return places.find((place) => {
    try {
      accessSync(place, constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });
}
