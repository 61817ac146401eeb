import { defineConfig } from 'vitest/config';

/** Needs a Docker engine and the image of `npm run image`, so `npm run containers` asks for it by name. */
const containers = {
  name: 'containers',
  include: ['test/compose/*.test.ts'],
  fileParallelism: false, // each starts several nodes, and some have to be in time
  testTimeout: 120_000,
  hookTimeout: 180_000,
};

/** Installs the package `moldau` from the registry's other packages, so `npm run test:package` asks for it by name. */
const installed = {
  name: 'package',
  include: ['test/package/*.test.ts'],
  globalSetup: './test/package/tarballs.ts',
  testTimeout: 150_000,
  hookTimeout: 300_000,
};

/** Drives the console in Chromium, so `npm run console` asks for it by name. */
const browser = {
  name: 'console',
  include: ['test/console/*.test.ts'],
  globalSetup: './test/console/chromium.ts',
  fileParallelism: false, // a browser and a cluster fill two cores
  isolate: false, // the files share clusters
  testTimeout: 60_000,
  hookTimeout: 60_000,
};

const apart = [...containers.include, ...browser.include, 'test/package/**'];

export default defineConfig({
  test: {
    globalSetup: './scripts/bundle.ts',
    projects: [
      { test: { name: 'unit', include: ['packages/*/{src,web}/**/*.test.ts', 'scripts/*.test.ts'] } },
      { test: { name: 'test', include: ['test/**/*.test.ts'], exclude: apart, testTimeout: 60_000 } },
      ...(process.env.MOLDAU_PACKAGE ? [{ test: installed }] : []),
      ...(process.env.MOLDAU_CONSOLE ? [{ test: browser }] : []),
      ...(process.env.MOLDAU_CONTAINERS ? [{ test: containers }] : []),
    ],
  },
});
