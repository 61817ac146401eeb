import { isSuperseded } from '@moldau/metadata';
import { QuorumRecovery, recoveryPeers, surveyNodes } from '@moldau/server';
import { expect, test } from 'vitest';
import { PEER_PORT } from './node-options.ts';
import { ScriptedNodes, seeds } from './scripted-nodes.ts';

const FOUNDERS = ['a', 'b', 'c'];

/** Node 2 ran on `b`, which has the topic `former`. An empty node on `new` has replaced it, and `b` boots again. */
async function replacedNode(roles = 'broker,controller') {
  const nodes = new ScriptedNodes();
  const start = (name: string) => {
    const id = FOUNDERS.indexOf(name === 'new' ? 'b' : name) + 1;
    nodes.start(name, { 'node.id': id, ...seeds(...FOUNDERS), ...(id === 2 && { 'process.roles': roles }) });
  };
  const image = () => nodes.node('a')!.loader.image;
  const addressOfVoter = () => image().voters!.find(({ id }) => id === 2)?.address;
  const voterIsOn = (name: string) => nodes.until(`${name} votes`, () => addressOfVoter() === `${name}:${PEER_PORT}`);
  for (const name of FOUNDERS) start(name);
  await nodes.ready(...FOUNDERS);
  if (roles.includes('broker'))
    await nodes.asClient('a', async (cluster) => {
      await cluster.admin.createTopic({ name: 'former', assignment: [[2]] });
      await cluster.producer().send({ topic: 'former', value: 'only here' });
    });
  await nodes.pass(500);
  nodes.machine('b').crash('process');
  start('new');
  await voterIsOn('new');
  await nodes.ready('new');
  start('b');
  await nodes.pass(2000);
  return { nodes, start, image, addressOfVoter, voterIsOn };
}

const endOfFormer = (nodes: ScriptedNodes) =>
  [...nodes.node('b')!.logs.logs()].find(({ topicName }) => topicName === 'former')?.endOffset;

test.each(['broker,controller', 'controller'])('a replaced %s returns only with consent', async (roles) => {
  const { nodes, start, image, addressOfVoter, voterIsOn } = await replacedNode(roles);
  const registered = () => [...image().controllers.values()].find(({ id }) => id === 2)!.address;
  nodes.machine('new').crash('process');
  await nodes.pass(5000);
  expect([registered(), addressOfVoter()]).toEqual([`new:${PEER_PORT}`, `new:${PEER_PORT}`]);
  expect(nodes.node('b')!.isReady).toBe(false);
  const described = await nodes.asClient('a', ({ admin }) => admin.describeNodes());
  expect(described.nodes[1]).toMatchObject({ id: 2, state: 'down' });
  start('new');
  await nodes.ready('new');
  const warnings = nodes.logged.filter((line) => /^b: .*(superseded|rejected)/.test(line));
  expect(warnings).toEqual([expect.stringContaining('moldau node recommission 2 --superseded')]);

  const survey = await nodes.onMachine('client', (ports) =>
    surveyNodes(ports, { addresses: [`a:${PEER_PORT}`], forBundle: false }),
  );
  expect(survey.nodes.flatMap(({ report }) => report?.rivals ?? [])).toEqual([
    { id: 2, address: `b:${PEER_PORT}`, holderAddress: `new:${PEER_PORT}`, isSuperseded: true },
  ]);

  nodes.machine('new').crash('process');
  const recommission = (superseded: boolean) =>
    nodes.asClient('a', ({ admin }) => admin.recommissionNodes([2], { superseded }));
  expect([await recommission(false), await recommission(true)]).toEqual([[], [2]]);
  await nodes.ready('b');
  await voterIsOn('b');
  if (roles.includes('broker')) expect(endOfFormer(nodes)).toBe(1);
});

test('two observers with one id do not end the long polls of each other', async () => {
  const nodes = new ScriptedNodes();
  nodes.start('a');
  const start = (name: string) => nodes.start(name, { 'node.id': 2, 'process.roles': 'broker', ...seeds('a') });
  start('first');
  await nodes.ready('first');
  nodes.machine('first').crash('process');
  start('second');
  await nodes.ready('second');
  // With consent, the former directory waits for the end of the other process.
  await nodes.asClient('a', ({ admin }) => admin.recommissionNodes([2], { superseded: true }));
  start('first');
  await nodes.pass(4000);
  let messages = 0;
  nodes.network.intercept(() => {
    messages++;
    return 0;
  });
  await nodes.pass(1000);
  expect(messages).toBeLessThan(100);
  expect(nodes.logged.filter((line) => /^first: .*rejected/.test(line))).toHaveLength(1);
});

test('a superseded directory keeps the data of a deleted topic', async () => {
  const { nodes } = await replacedNode();
  await nodes.asClient('a', ({ admin }) => admin.deleteTopics(['former']));
  await nodes.pass(2000);
  expect(endOfFormer(nodes)).toBe(1);
});

test('a recovery uses a superseded directory', async () => {
  const { nodes } = await replacedNode();
  for (const name of ['a', 'c', 'new']) nodes.machine(name).crash('power');
  await nodes.pass(3000);
  await nodes.onMachine('client', (ports) => {
    const options = { addresses: [`b:${PEER_PORT}`], lost: [1, 3], peers: recoveryPeers(ports), random: ports.random };
    return new QuorumRecovery(options).execute();
  });
  await nodes.ready('b');
  const { loader, identity } = nodes.node('b')!;
  await nodes.until('it leads', () => loader.image.topicNamed('former')!.partitions[0]!.leader === 2);
  expect([endOfFormer(nodes), isSuperseded(loader.image, identity.nodeId, identity.directoryId)]).toEqual([1, false]);
});
