import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { formatWarning, NodeOutput } from './node-output.ts';

test('returns only new, complete lines', () => {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-cli-'));
  const file = join(directory, 'node-1.log');
  appendFileSync(file, 'old\n');
  const output = new NodeOutput(file);
  appendFileSync(file, 'one\ntw');
  expect(output.take()).toEqual(['one']);
  appendFileSync(file, 'o\n');
  expect(output.take()).toEqual(['two']);
  expect(output.take()).toEqual([]);
  rmSync(directory, { recursive: true });
});

test('shows warnings, errors and what the logger did not write', () => {
  expect(formatWarning('{"level":30,"time":1,"msg":"registered"}')).toBeUndefined();
  expect(formatWarning('{"level":40,"time":1,"broker":1,"msg":"fenced"}')).toBe('warning: fenced broker=1');
  expect(formatWarning('TypeError: x')).toBe('TypeError: x');
  expect(formatWarning("{ code: 'X' }")).toBe("{ code: 'X' }");
});
