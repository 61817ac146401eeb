// A mirror and a copy say so when they take what the operator meant to leave out. Each test has a prefix of its own.
import type { Cluster } from '@moldau/client';
import { apis } from '@moldau/kafka-protocol';
import { startCluster, type TestCluster } from '@moldau/testing';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { sourceHandlers } from '../../../packages/simulator/src/source/source-responses.ts';
import { MirrorCommand } from '../../kit/mirroring/mirror-command.ts';
import { startScriptedBroker } from '../../kit/mirroring/scripted-broker.ts';
import { runInTerminal } from '../../kit/programs/in-process.ts';
import { moldau } from '../../kit/programs/moldau.ts';

const settings = { 'offsets.topic.num.partitions': 1, 'transaction.state.log.num.partitions': 1 };
let [source, target] = [] as unknown as [TestCluster, TestCluster];
let to: Cluster;
let mirror: MirrorCommand;

beforeAll(async () => {
  [source, target] = await Promise.all([
    startCluster({ brokers: 1, settings }),
    startCluster({ brokers: 1, settings }),
  ]);
  [to, mirror] = [await target.client(), new MirrorCommand(target)];
  const { admin } = await source.client();
  const names = ['orders', 'orders-eu', 'pii-users', 'heartbeats', '__sys'];
  await admin.createTopics(names.map((name) => ({ name, partitions: 1 })));
  for (const group of ['billing', 'audit-eu'])
    await admin.alterGroupOffsets(group, [{ topic: 'orders', partition: 0, offset: 0 }]);
});

afterAll(() => Promise.all([source?.stop(), target?.stop()]));

const create = (name: string, rest: string, from = source.bootstrap) =>
  mirror.run(`create ${name} --source ${from} --prefix ${name}. ${rest}`);
const copy = (name: string, rest: string, from = source.bootstrap) =>
  moldau(
    `copy --from ${from} --to ${target.bootstrap} --name ${name} --prefix ${name}. --until-end ${rest}`.split(' '),
  );
const topicsOf = async (name: string) => (await mirror.describe(name)).topics.map(({ sourceName }) => sourceName);
const lines = (text: string) => text.split('\n').filter((line) => line !== '');

test.for([
  ['--topics orders,pii.* --exclude pii*', /exclusion 'pii\*' matches no topic .* did you mean 'pii\.\*'/],
  ['--topics orders,pii.* --add-exclude /^pii/', /exclusion '\/\^pii\/' matches no topic .* did you mean 'pii\.\*'/],
  ['--topics orders --groups .* --exclude-groups audit*', /'audit\*' matches no group .* did you mean 'audit\.\*'/],
  ['--topics .*s --exclude pii.*', /topic '__sys' is copied, because .* replace the default/],
  ['--topics orders*', /in 'orders\*', .* write 'orders\.\*'/],
  ['--topics orders --groups billing*', /in 'billing\*', .* write 'billing\.\*'/],
  ['--topics orders,heart*', /'heart\*'.* did you mean 'heart\.\*'/],
] as const)('a mirror and a copy warn once about %s', async ([words, warning], { task }) => {
  for (const { code, stderr } of [await create('dry', `${words} --dry-run`), await copy(task.id, words)]) {
    expect(code, stderr).toBe(0);
    expect(lines(stderr).filter((line) => line.includes("'"))).toEqual([expect.stringMatching(warning)]);
  }
});

test('--add-exclude keeps the default', async () => {
  expect(await create('safe', '--topics .* --add-exclude pii.*')).toMatchObject({ code: 0, stderr: '' });
  expect(await topicsOf('safe')).toEqual(['heartbeats', 'orders', 'orders-eu']);
  const { topics } = JSON.parse((await copy('safer', '--topics .* --add-exclude pii.* --json')).stdout);
  expect(topics).toMatchObject([{ topic: 'heartbeats' }, { topic: 'orders' }, { topic: 'orders-eu' }]);
});

test('a copy to the end fails if a name selects nothing', async () => {
  const { code, stdout } = await copy('typo', '--topics orders,paymnts --json');
  expect([code, JSON.parse(stdout).faults]).toEqual([1, [expect.stringContaining("'paymnts' selects no topic")]]);
});

test.for([
  ['--topics orders|orders-us', "'orders-us' selects no topic"],
  ['--topics ^(?:orders|orders-us)$', "'orders-us' selects no topic"],
  ['--topics orders --groups (billing|shipping)', "'shipping' selects no group"],
] as const)('a copy to the end only warns about the unused alternative in %s', async ([words, warning], { task }) => {
  const { code, stderr } = await copy(task.id, words);
  expect(code, stderr).toBe(0);
  expect(stderr).toContain(warning);
});

test('a start that is probably a mistake causes one warning, from the SDK and from the command', async () => {
  const definition = { name: 'when', prefix: 'when.', bootstrapServers: [source.bootstrap], topics: ['orders'] };
  const warningsOf = async (start: number) =>
    (await to.admin.createMirror({ ...definition, start }, { validateOnly: true })).warnings;
  for (const [start, warning] of [
    [2026, /in the year 1970/],
    [20_260_131, /in the year 1970/],
    [Math.floor(Date.now() / 1000), /in the year 1970; \d{13} is 2/],
    [Date.now() * 1000, /in the year \d{5}; \d{13} is 2/],
    [Date.parse('2162-01-01'), /2162-01-01T00:00:00.000Z is in the future/],
    [Number.MAX_SAFE_INTEGER, /is in the future/],
  ] as const)
    expect(await warningsOf(start)).toEqual([expect.stringMatching(warning)]);
  for (const start of [0, Date.now()]) expect(await warningsOf(start)).toEqual([]);
  const { stderr } = await create('when', '--topics orders --start 2162-01-01 --dry-run');
  expect(lines(stderr)).toEqual([expect.stringContaining('is in the future')]);
});

test.for([
  ['--start latest', '--add-topics heartbeats', 'latest, so it skips the older records of ID.heartbeats;'],
  ['--start 2020-01-01T00:00Z', '--add-topics heartbeats', '2020-01-01T00:00:00.000Z, so it skips'],
  ['--start latest', '--remove-exclude orders-eu', 'records of ID.orders-eu;'],
  ['--start latest', '--topics orders.*,pii.*', 'records of ID.pii-users;'],
  ['--start latest', '--exclude __.*', 'records of ID.orders-eu;'],
  ['--start latest', '--add-topics heartbeats --start earliest', undefined],
  ['--start latest', '--add-topics heartbeats --start latest', undefined],
  ['--start latest', '--max-rate 1MB', undefined],
  ['--start earliest', '--add-topics heartbeats', undefined],
] as const)('after %s, %s warns only about a start that it inherits', async ([start, words, warning], { task }) => {
  const name = `start${task.id}`;
  expect(await create(name, `--topics orders.* --add-exclude orders-eu ${start}`)).toMatchObject({ stderr: '' });
  for (const rest of [' --dry-run', '']) {
    const { code, stderr } = await mirror.run(`alter ${name} ${words}${rest}`);
    const expected = warning === undefined ? [] : [expect.stringContaining(warning.replace('ID', name))];
    expect([code, lines(stderr).filter((line) => line.includes('--start earliest'))], stderr).toEqual([0, expected]);
  }
});

test('removing the last pattern of the topics causes a warning, and a list of topics may have blanks', async () => {
  await create('last', '--topics orders,heartbeats');
  const { stderr } = await mirror.run('alter last --remove-topics orders,heartbeats --dry-run');
  expect(stderr).toContain('the mirror has no pattern for topics left');
  const paused = await moldau(['mirror', 'pause', 'last', 'last.orders, last.heartbeats'], '', target.bootstrap);
  expect(paused).toMatchObject({ code: 0, stdout: 'paused last.orders, last.heartbeats\n' });
});

test('a promotion of all topics names the one that never matched', async () => {
  await create('named', '--topics orders,paymnts,later.*');
  const { code, stderr } = await mirror.run('promote named --all --dry-run');
  expect(code, stderr).toBe(0);
  expect(stderr.match(/^warning: .*/gm)).toEqual([expect.stringContaining("names the topic 'paymnts'")]);
});

test('a replaced list names what it drops, and a topic that is still mirrored is pointed out', async () => {
  await create('swap', '--topics .* --add-exclude pii.* --exclude-groups audit.*');
  const still = /swap\.heartbeats is still mirrored.*moldau mirror pause swap swap\.heartbeats/;
  const words = 'alter swap --exclude heartbeats --topics [a-z].* --groups bill.* --exclude-groups=';
  const preview = await mirror.run(`${words} --dry-run`);
  const { code, stderr } = await mirror.run(words);
  expect([code, stderr]).toEqual([0, preview.stderr]);
  expect(lines(stderr)).toEqual(
    [
      /list of topics drops '\.\*'; --add-topics /,
      /list of excluded topics drops '__\.\*', 'pii\.\*'; --add-exclude /,
      /list of groups drops '\.\*'; --add-groups /,
      /list of excluded groups drops 'audit\.\*'; --add-exclude-groups /,
      still,
    ].map((line) => expect.stringMatching(line)),
  );
  expect(await mirror.ok('describe swap')).toMatch(still);
  expect(JSON.parse(await mirror.ok('list --json')).mirrors).toContainEqual(
    expect.objectContaining({ name: 'swap', notes: [expect.stringMatching(still)] }),
  );
  expect((await mirror.run('alter swap --max-rate 1MB')).stderr).toBe('');
  await mirror.ok('pause swap swap.heartbeats');
  expect(await mirror.ok('describe swap')).not.toMatch(still);
  expect((await mirror.run('resume swap --all')).stderr).toMatch(still);
  await to.admin.deleteTopics(['swap.heartbeats']);
  await mirror.ok('alter swap');
  expect(await topicsOf('swap')).toEqual(['orders', 'orders-eu', 'pii-users']);
});

test('in a terminal, a replaced list that copies more needs a confirmation', async () => {
  await create('prompt', '--topics .* --add-exclude pii.*,gone --exclude-groups audit.*');
  const alter = (words: string, typed: string) =>
    runInTerminal(`mirror alter prompt ${words}`.split(' '), typed, target.bootstrap);
  const before = (await mirror.describe('prompt')).options;
  for (const [words, consequence] of [
    ['--exclude __.*,heartbeats', "drops 'pii.*', 'gone', so the mirror would also copy these topics: pii-users;"],
    ['--exclude=', 'these topics: __sys, pii-users;'],
    ['--exclude __.*,pii*', 'these topics: pii-users;'],
    ['--exclude-groups billing', 'these groups: audit-eu;'],
  ] as const)
    expect(await alter(words, '\n')).toMatchObject({ code: 2, stderr: expect.stringContaining(consequence) });
  expect((await mirror.describe('prompt')).options).toEqual(before);
  for (const words of ['--exclude= --dry-run', '--exclude __.*,pii-.*', '--exclude-groups= --yes'])
    expect(await alter(words, '\n')).toMatchObject({ code: 0, stderr: expect.not.stringContaining('Continue?') });
  await mirror.ok('alter prompt --add-exclude-groups audit.*');
  const words = 'mirror alter prompt --exclude-groups='.split(' ');
  const redirected = await runInTerminal(words, '\n', target.bootstrap, { showsStderr: false });
  expect(redirected).toMatchObject({ code: 0, stderr: expect.stringContaining("drops 'audit.*'") });
  expect(await topicsOf('prompt')).not.toContain('pii-users');
  expect(await alter('--exclude __.*', 'y\n')).toMatchObject({ code: 0, stderr: expect.stringContaining('Continue?') });
  expect(await topicsOf('prompt')).toContain('pii-users');
});

test('patterns are added to and removed from each list', async () => {
  await create('edit', '--topics orders --add-exclude pii.* --groups billing');
  const added = '--add-topics .*s,orders --add-exclude heartbeats --add-groups audit.* --add-exclude-groups billing';
  await mirror.ok(`alter edit ${added}`);
  await mirror.ok(`alter edit ${added}`);
  const options = {
    topics: ['orders', '.*s'],
    exclude: ['__.*', 'pii.*', 'heartbeats'],
    groups: ['billing', 'audit.*'],
    excludeGroups: ['billing'],
  };
  expect(await mirror.rejected('alter edit --add-topics a --remove-topics pii-users')).toMatch(
    /cannot remove 'pii-users'.* 'orders', '\.\*s'/,
  );
  expect(await mirror.rejected('alter edit --add-topics orders --remove-topics orders')).toContain('both added');
  expect(await mirror.rejected('alter edit --add-exclude (a')).toContain('not a valid pattern');
  for (const empty of ['--add-exclude=', '--remove-groups ,', '--add-topics'])
    expect(await mirror.run(`alter edit ${empty}`)).toMatchObject({ code: 64 });
  expect((await mirror.describe('edit')).options).toMatchObject(options);
  expect(await topicsOf('edit')).toEqual(['orders']);

  const removed =
    '--remove-topics orders --remove-exclude __.* --remove-groups audit.* --remove-exclude-groups billing';
  expect(await mirror.run(`alter edit ${removed}`)).toMatchObject({ code: 0, stderr: '' });
  expect(await mirror.rejected(`alter edit ${removed}`)).toMatch(/cannot remove 'orders'.* has removed it already/);
  const rest = { topics: ['.*s'], exclude: ['pii.*', 'heartbeats'], groups: ['billing'], excludeGroups: [] };
  expect((await mirror.describe('edit')).options).toMatchObject(rest);
  expect(await topicsOf('edit')).toEqual(['__sys', 'orders']);
  expect((await mirror.run('alter edit --add-exclude orders')).stderr).toContain('edit.orders is still mirrored');
});

test('concurrent changes of a mirror are all kept', async () => {
  await create('race', '--topics orders --exclude-groups gone');
  const added = ['a', 'b', 'c', 'd', 'e', 'pii.*'];
  const changes = [
    ...added.map((pattern) => ({ add: { exclude: [pattern] } })),
    { maxRate: 5_000_000 },
    { groups: ['billing'] },
    { remove: { excludeGroups: ['gone'] } },
  ];
  await Promise.all(changes.map((change) => to.admin.alterMirror('race', change)));
  const { exclude, ...options } = (await mirror.describe('race')).options;
  expect(exclude.toSorted()).toEqual(['__.*', ...added]);
  expect(options).toMatchObject({ maxRate: 5_000_000, groups: ['billing'], excludeGroups: [] });
});

test("the SDK's calls return the same warnings, and reject what is no pattern", async () => {
  const definition = { name: 'sdk', prefix: 'sdk.', bootstrapServers: [source.bootstrap], topics: ['orders'] };
  const { warnings } = await to.admin.createMirror({ ...definition, add: { exclude: ['pii*'] } });
  expect(warnings).toEqual([expect.stringContaining("did you mean 'pii.*'")]);
  const replaced = await to.admin.alterMirror('sdk', { exclude: ['pii.*'] });
  expect(replaced.warnings).toEqual([expect.stringContaining("drops '__.*', 'pii*'")]);
  for (const [changes, cause] of [
    [{ exclude: [/^pii/] }, 'contains /^pii/, which is not a string'],
    [{ add: { exclude: [undefined] } }, 'contains undefined'],
    [{ add: { exclude: 'pii.*' } }, 'is not a list'],
    [{ add: ['pii.*'] }, 'take an object of lists'],
    [{ remove: { excludes: ['pii.*'] } }, 'excludes'],
  ] as const)
    await expect(to.admin.alterMirror('sdk', changes as never)).rejects.toThrow(cause);
  expect((await mirror.describe('sdk')).options.exclude).toEqual(['pii.*']);
});

test('a negative retention of the source means no limit for a mirror and a copy', async () => {
  const scripted = await startScriptedBroker();
  onTestFinished(scripted.stop);
  scripted.source.createTopic('kept', 1, { 'retention.bytes': '-2', 'retention.ms': '-2' });
  expect(await create('minus', '--topics kept', scripted.bootstrap)).toMatchObject({ code: 0 });
  expect(await copy('less', '--topics kept', scripted.bootstrap)).toMatchObject({ code: 0 });
  for (const name of ['minus.kept', 'less.kept']) {
    const [described] = await to.admin.describeConfigs([{ type: 'topic', name }]);
    const configs = Object.fromEntries(described!.entries.map(({ name, value }) => [name, value]));
    expect(configs).toMatchObject({ 'retention.bytes': '-1', 'retention.ms': '-1' });
  }
});

test('a source without DescribeConfigs is rejected with that cause, and nothing is created', async () => {
  const scripted = await startScriptedBroker();
  onTestFinished(scripted.stop);
  scripted.source.createTopic('hub', 1, {});
  const offer = sourceHandlers.apiVersions!;
  vi.spyOn(sourceHandlers as Required<typeof sourceHandlers>, 'apiVersions').mockImplementation((...given) => {
    const response = offer(...given) as { apiKeys: readonly { apiKey: number }[] };
    return {
      ...response,
      apiKeys: response.apiKeys.filter(({ apiKey }) => apiKey !== apis.describeConfigs.key),
    } as never;
  });
  const rejection = {
    code: 2,
    stderr: expect.stringMatching(/^.*could lose records.*no version of DescribeConfigs.*\n$/),
  };
  for (const run of [create, copy])
    expect(await run('bare', '--topics hub', scripted.bootstrap)).toMatchObject(rejection);
  expect(await mirror.rejected('describe bare')).toContain('there is no mirror');
  expect((await to.admin.metadata()).topics.map(({ name }) => name)).not.toContain('bare.hub');
});
