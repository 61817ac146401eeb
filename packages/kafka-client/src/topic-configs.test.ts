import { expect, test } from 'vitest';
import { portableConfigs } from './topic-configs.ts';

test.for([
  ['retention.bytes', '-2', '-1'],
  ['retention.bytes', '-9223372036854775808', '-1'],
  ['retention.bytes', ' -1024', '-1'],
  ['retention.bytes', '0', '0'],
  ['retention.ms', '-2', '-1'],
  ['retention.ms', '-3600000', '-1'],
  ['retention.ms', '9223372036854775807', '9223372036854775807'],
] as const)('the copy of %s=%s has the value %s', ([name, value, copied]) => {
  expect(portableConfigs(new Map([[name, value]])).get(name)).toBe(copied);
});
