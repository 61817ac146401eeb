import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { root } from '../kit/package/tarballs.ts';
import { sharedProject } from './shared-project.ts';

const project = sharedProject();
/** The shared installation has no peers of `moldau/schemas`. NODE_PATH provides them. */
const peers = join(root, 'packages/schemas/node_modules');

test.each([
  ['import', 'import', 'Ann', peers],
  ['require', 'require', 'Ann', peers],
  ['import', 'require', 'run `npm install avsc`', ''],
])(
  'with %s of the SDK and %s of the library, JSON works, and Avro gives: %s',
  async (sdk, library, avro, NODE_PATH) => {
    const options = { cwd: project, env: { ...process.env, NODE_PATH } };
    const { stdout } = await promisify(execFile)(process.execPath, ['schemas.mjs', sdk, library], options);
    expect(stdout).toBe(`Ann\n${avro}\n`);
  },
);
