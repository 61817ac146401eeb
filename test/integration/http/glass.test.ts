// The Glass and the events show only what the user may describe.
import { connect } from '@moldau/client';
import type { ClusterEvents, GlassRow } from '@moldau/console';
import type { LiveEvent } from '@moldau/operations/shapes';
import { startCluster } from '@moldau/testing';
import { expect, test } from 'vitest';
import { HttpClient } from '../../kit/http-client.ts';

const users = ['admin', 'reader', 'watcher'];
const settings = {
  'listener.security.protocol.map': 'PLAINTEXT:SASL_PLAINTEXT',
  'sasl.enabled.mechanisms': 'SCRAM-SHA-512',
  'add.scram': users.map((name) => `SCRAM-SHA-512=[name=${name},password=${name}-secret]`).join(' '),
  'authorizer.class.name': 'moldau',
  'super.users': 'User:admin',
};

function allow(user: string, operation: 'read' | 'describe', resourceType: 'topic' | 'cluster', resourceName: string) {
  const always = { permission: 'allow', host: '*', pattern: 'literal' } as const;
  return { ...always, principal: `User:${user}`, operation, resourceType, resourceName };
}

test('each user sees only the permitted part of a shared Glass, until the permission is revoked', async () => {
  await using cluster = await startCluster({ brokers: 2, settings });
  const login = { securityProtocol: 'SASL_PLAINTEXT', username: 'admin', password: 'admin-secret' } as const;
  await using client = await connect({ bootstrap: cluster.bootstrap, ...login });
  await client.admin.createTopics(['web', 'payroll'].map((name) => ({ name, assignment: [[2]] })));
  const reading = allow('reader', 'read', 'topic', 'web');
  await client.admin.addAcls([
    allow('watcher', 'describe', 'cluster', 'kafka-cluster'),
    allow('watcher', 'describe', 'topic', 'web'),
    reading,
  ]);
  const [admin, reader, watcher] = users.map(
    (name) => new HttpClient(cluster.http[0]!, { authorization: `Basic ${btoa(`${name}:${name}-secret`)}` }),
  ) as [HttpClient, HttpClient, HttpClient];
  await expect.poll(async () => (await reader.send('GET topics/web')).status).toBe(200);

  const eventsOf = async (client: HttpClient) =>
    ((await client.json('GET events')) as ClusterEvents).events.map(({ text }) => text);
  expect(await eventsOf(admin)).toEqual(expect.arrayContaining(['topic payroll created', 'topic web created']));
  expect(await eventsOf(watcher)).toEqual((await eventsOf(admin)).filter((text) => !text.includes('payroll')));
  for (const line of ['GET events', 'GET live?views=glass:payroll-0', 'GET live?views=glass:absent-0'])
    expect([line, (await reader.send(line)).status]).toEqual([line, 403]);
  for (const line of ['GET events?limit=0', 'GET events?before=x', 'GET live?views=glass:web'])
    expect([line, (await admin.send(line)).status]).toEqual([line, 400]);

  using whole = await watcher.follow<LiveEvent<GlassRow>>('live?views=glass:web-0');
  using part = await reader.follow<LiveEvent<GlassRow>>('live?views=glass:web-0');
  const rows = ({ lines }: typeof whole) => lines.flatMap(({ set }) => set);
  const nodes = (stream: typeof whole) => rows(stream).flatMap((row) => ('frame' in row ? [row.frame.nodes] : []));
  const story = (stream: typeof whole) => rows(stream).flatMap((row) => ('event' in row ? row.event.text : []));
  await client.producer().send({ topic: 'web', value: 'a' });
  const leader = { id: 2, state: 'heard', replica: { role: 'leader', highWatermark: 1 } };
  await expect.poll(() => nodes(whole).at(-1)).toMatchObject([{ id: 1, votes: true, member: {} }, leader]);
  await expect.poll(() => nodes(part).at(-1)).toMatchObject([leader]);
  await expect.poll(() => story(whole)).toContain('broker 2 active');
  await expect.poll(() => story(part)).toEqual(['created, leader 2']);
  expect(
    nodes(part)
      .flat()
      .filter(({ id, member }) => id !== 2 || member !== null),
  ).toEqual([]);

  await client.admin.removeAcls([reading]);
  await expect.poll(() => part.lines.at(-1)!.error?.code).toBe('TOPIC_AUTHORIZATION_FAILED');
  const [heard, last] = [whole.lines.length, part.lines.length];
  await expect.poll(() => whole.lines.length).toBeGreaterThan(heard + 1);
  expect(part.lines).toHaveLength(last);
});
