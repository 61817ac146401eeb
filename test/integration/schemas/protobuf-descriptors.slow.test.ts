import { readFileSync } from 'node:fs';
import { cp, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { ParsedSchema } from '../../../packages/schema-formats/src/index.ts';
import { descriptorJson, descriptorsIn } from '../../../packages/schema-formats/src/testing/protobuf-descriptors.ts';
import { cachedFolder, install } from '../../kit/installation.ts';
import { runProgram } from '../../kit/run-program.ts';

const VERSION = '1.76.0';
const FOLDER = join(import.meta.dirname, 'protobuf-files');
const PATHS = ['shop/money.proto', 'shop/order.proto', 'legacy.proto', 'rules.proto', 'annotated.proto'];
const texts = new Map(PATHS.map((path) => [path, readFileSync(join(FOLDER, path), 'utf8')]));
let [compiled, recompiled] = [new Map<string, string>(), new Map<string, string>()];

async function compile(folder: string): Promise<Map<string, string>> {
  const tools = await cachedFolder(`buf-${VERSION}`, (fresh) =>
    install('npm', ['install', '--prefix', fresh, '--no-audit', '--no-fund', `@bufbuild/buf@${VERSION}`]),
  );
  return descriptorsIn(await runProgram(join(tools, 'node_modules/.bin/buf'), ['build', folder, '-o', '-']));
}

function formsOf(path: string, files: Map<string, string>) {
  const dependencies = PATHS.slice(0, PATHS.indexOf(path)).map((name) => ({ name, schema: files.get(name)! }));
  const parsed = new ParsedSchema({ schemaType: 'PROTOBUF', schema: files.get(path)!, dependencies });
  parsed.validate();
  return parsed.forms();
}

beforeAll(async () => {
  compiled = await compile(FOLDER);
  const folder = await mkdtemp(join(tmpdir(), 'moldau-protobuf-'));
  try {
    await cp(FOLDER, folder, { recursive: true });
    for (const path of PATHS) await writeFile(join(folder, path), formsOf(path, texts).canonical);
    recompiled = await compile(folder);
  } finally {
    await rm(folder, { recursive: true });
  }
});

test.each(PATHS)("the text of %s and buf's descriptor are one schema", (path) => {
  expect(formsOf(path, compiled).canonical).toBe(formsOf(path, texts).canonical);
});

test.each(PATHS)("the descriptor of %s equals buf's", (path) => {
  expect(descriptorJson(formsOf(path, texts).serialized!, compiled)).toEqual(
    descriptorJson(compiled.get(path)!, compiled),
  );
});

test.each(PATHS)('buf compiles the canonical text of %s as it does the original', (path) => {
  expect(descriptorJson(recompiled.get(path)!, compiled)).toEqual(descriptorJson(compiled.get(path)!, compiled));
});

test("buf's descriptors of the well-known files can be registered", () => {
  const paths = [...compiled.keys()].filter((path) => path.startsWith('google/'));
  expect(paths).toContain('google/protobuf/descriptor.proto');
  for (const path of paths) expect(formsOf(path, compiled).canonical).toContain('package google.protobuf;');
});
