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
  ['import', 'import', 'Bob', peers],
  ['require', 'require', 'Bob', peers],
  ['import', 'require', 'run `npm install @bufbuild/protobuf`', ''],
])(
  'with %s of the SDK and %s of the library, JSON and Avro work, and Protobuf gives: %s',
  async (sdk, library, protobuf, NODE_PATH) => {
    const options = { cwd: project, env: { ...process.env, NODE_PATH } };
    const { stdout } = await promisify(execFile)(process.execPath, ['schemas.mjs', sdk, library], options);
    expect(stdout).toBe(`Ann\nAnn\n${protobuf}\n`);
  },
);
