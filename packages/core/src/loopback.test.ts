import { expect, test } from 'vitest';
import { isLoopback } from './loopback.ts';

test.each(['localhost', 'LocalHost', '127.0.0.1', '127.8.9.10', '127.1', '::1', '::ffff:127.0.0.1'])(
  '%s is this machine',
  (host) => expect(isLoopback(host)).toBe(true),
);

test.each(['', '0.0.0.0', '::', '10.127.0.1', '127.0.0.1.example.org', 'localhost.example.org', '::10'])(
  "'%s' may be another",
  (host) => expect(isLoopback(host)).toBe(false),
);
