import { expect, test } from 'vitest';
import { freePorts } from './free-ports.ts';

test("a worker takes ports from its own range, and does not reuse those of another cluster's killed node", async () => {
  const ports = [...(await freePorts(100)), ...(await freePorts(100))];
  const first = 10_400 + ((Number(process.env.VITEST_POOL_ID) * 800) % 9600);
  expect(new Set(ports).size).toBe(200);
  expect(ports.filter((port) => port < first || port >= first + 800)).toEqual([]);
});
