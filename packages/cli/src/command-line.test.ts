import { expect, test } from 'vitest';
import { parseCommandLine, runCommandLine } from './command-line.ts';

const running = (line: string) => expect(runCommandLine(line.split(' ').filter(Boolean)));

test('a usage error names the mistake and suggests a correction', async () => {
  await running('topcs list').rejects.toThrow("unknown command 'topcs'; did you mean topics?");
  await running('topics creat web').rejects.toThrow("unknown command 'creat'; did you mean create?");
  await running('topics create web --partition 3').rejects.toThrow(
    'unknown option --partition; did you mean --partitions?',
  );
  await running('topics').rejects.toThrow('a command is missing; expected one of create, list');
  await running('topics creat web --partitions 3').rejects.toThrow("unknown command 'creat'; did you mean create?");
  await running('topics create').rejects.toThrow('an argument is missing; usage: moldau topics create <name>');
  await running('topics create web 3').rejects.toThrow("unexpected argument '3'");
  await running('schemas copy http://app:se@cret@old:8081').rejects.toThrow("argument 'http://…@old:8081'");
  for (const number of ['many', '1.5', '-3', ''])
    await running(`topics create web --partitions ${number}`).rejects.toThrow(
      '--partitions: expected a non-negative integer',
    );
  await running('topics list --bootstrap').rejects.toThrow('--bootstrap requires a value');
  await running('topics alter web').rejects.toThrow('--partitions is missing');
  await running('produce web --acks 2').rejects.toThrow('--acks 2: expected one of all, 1, 0, -1');
  await running('topics create web --partitions 1 --partitions 2').rejects.toThrow(
    '--partitions can be given only once',
  );
  await running('topics create web --config a').rejects.toThrow('write it as name=value');
});

test.each([
  ['--allow-principal User:alice', /--allow$/],
  ['--deny-principal User:alice', /--deny$/],
  ['--allow-host 127.0.0.1', /--host$/],
  ['--deny-host 127.0.0.1', /--host$/],
  ['--resource-pattern-type prefixed', /--prefixed$/],
])('the option %s of kafka-acls is rejected with its replacement', async (option, replacement) => {
  await running(`acls add ${option} --operation read --topic web --bootstrap nowhere`).rejects.toThrow(replacement);
});

test('an empty word is not the number 0', async () => {
  for (const option of [['--to-offset', ''], ['--to-offset', ' '], ['--to-offset=']]) {
    const reset = runCommandLine(['groups', 'reset-offsets', 'billing', ...option, '--bootstrap', 'nowhere']);
    await expect(reset).rejects.toThrow('--to-offset: expected a non-negative integer');
  }
});

test('offsets are not deleted without a topic', async () => {
  await running('groups delete-offsets billing --bootstrap nowhere').rejects.toThrow('--topic is missing');
});

test('a trailing comma in a list of states is ignored', async () => {
  for (const group of ['groups', 'transactions'])
    await running(`${group} list --state empty, --bootstrap nowhere`).rejects.toThrow('write it as HOST:PORT');
});

test('a number that overflows its protocol field is rejected, not truncated', async () => {
  const create = (option: string) => running(`topics create web --${option}`).rejects;
  await create('partitions 4294967297').toThrow('--partitions 4294967297: the maximum is 2147483647');
  await create('replication-factor 65537').toThrow('--replication-factor 65537: the maximum is 32767');
  await running('produce web --partition 4294967296').rejects.toThrow('the maximum is 2147483647');
});

test('the only or the default command of a group need not be named', async () => {
  for (const group of ['quorum', 'brokers'])
    await running(`${group} --bootstrap nowhere`).rejects.toThrow('write it as HOST:PORT');
  await running('quorum dscribe').rejects.toThrow("unknown command 'dscribe'; did you mean describe?");
  await running('log').rejects.toThrow('a command is missing; expected one of dump');
});

test('a value may begin with a dash', async () => {
  await running('topics list --bootstrap ->').rejects.toThrow("--bootstrap '->': write it as HOST:PORT");
  await running('consume web --format -').rejects.toThrow('--format -: expected value, json, or a template');
});

test.each([
  ['schemas delete web -- 1', { subject: 'web', number: '1' }],
  ['schemas delete web --permanent -- true', { number: 'true', permanent: true }],
  ['jobs cancel mail -- -Xy3', { name: 'mail', id: '-Xy3' }],
  ['jobs get --json -- -- --help', { name: '--', id: '--help', json: true }],
  ['jobs run mail -- help', { id: 'help' }],
  ['topics delete a -- -b --force', { names: ['a', '-b', '--force'] }],
  ['topics describe web --', { name: 'web' }],
  ['produce web --key-separator -- --acks 1', { keySeparator: '--', acks: '1' }],
  ['produce --keySeparator -- -- -web', { keySeparator: '--', topic: '-web' }],
  ['produce --key-separator=: -- -web', { keySeparator: ':', topic: '-web' }],
])('the words after -- are positional in %s', async (line, args) => {
  expect((await parseCommandLine(line.split(' ')))?.args).toMatchObject(args);
});

test.each([
  ['schemas delete web 1 -- 2', "unexpected argument '2'"],
  ['topics list -- --json', "unexpected argument '--json'"],
  ['quorum -- -x', "unexpected argument '-x'"],
  ['topics -- nothing', "unknown command 'nothing'"],
  ['topics create web --config -- a=b', '--config requires a value'],
  ['topics create --partitions -- 3 web', '--partitions requires a value'],
])('no word after -- is dropped in %s', (line, message) =>
  expect(parseCommandLine(line.split(' '))).rejects.toThrow(message),
);

test('options of the old tools lead to --bootstrap', async () => {
  await running('topics list --zookeeper localhost:2181').rejects.toThrow('--bootstrap');
  await running('produce web --broker-list localhost:9092').rejects.toThrow('--bootstrap');
});

test.each([
  'groups reset-offsets billing --topic web --to-offset 1.000',
  'groups reset-offsets billing --topic web --toOffset=1.000',
  'groups reset-offsets billing --topic web --to-offset 1.23457E+11',
  'groups reset-offsets billing --topic web --by-duration 60.000',
  'topics create web --partitions 1.000',
  'consume web --max-messages 10.000',
  'consume web --timeout 5.000',
  'consume web --partition 0 --offset 1.000',
  'perf produce web --size 1.000',
  'quotas set --for-user ana producer_byte_rate=100.000',
  'quotas set --for-ip 10.0.0.1 connection_creation_rate=1.000',
])('%s is not read as a smaller number', async (line) => {
  await running(`${line} --bootstrap nowhere`).rejects.toThrow(/digits only/);
});

test('a number that can mean only one thing is accepted', async () => {
  for (const number of ['1000', '1e3', '+1000', '1000.0', '0x10', '007'])
    await running(`topics create web --partitions ${number} --bootstrap nowhere`).rejects.toThrow('HOST:PORT');
});

test('a repeated number is not added to the first', async () => {
  await running('topics create web --partitions 3 --partitions 1 --bootstrap nowhere').rejects.toThrow(
    'can be given only once',
  );
});

test.each([
  ['queues create q --from earliest', { from: 'beginning' }],
  ['queues create q --from LATEST --isolation READ-COMMITTED', { from: 'end', isolation: 'read_committed' }],
  ['produce t --acks ALL --format Json', { acks: 'all', format: 'json' }],
  ['produce t --acks -1 --compression ZSTD', { acks: '-1', compression: 'zstd' }],
])('%s has keywords in any spelling', async (line, args) => {
  expect((await parseCommandLine(line.split(' ')))?.args).toMatchObject(args);
});

test.each([
  ['--cluster-id abc', /^--cluster-id: .*--set cluster.id=ID$/],
  ['--initial-controllers 1@a:9093:abc', 'controller.quorum.voters'],
  ['--no-initial-controllers', '--join'],
  ['--add-scram=SCRAM-SHA-256=[name=a,password=b]', /^--add-scram: .*moldau server FILE --add-scram …$/],
  ['--ignore-formatted', 'leave this step out'],
  ['--release-version 4.1', 'feature levels'],
  ['--standalone -t abc -c server.properties', /^-t: .*cluster.id.* -c: .*format FILE/],
])('storage format %s names the equivalent', (options, message) =>
  running(`storage format ${options}`).rejects.toThrow(message),
);

test.each(['up --dir /dev/null/a;b', 'up --dir /dev/null/a,/dev/null/b', 'up --dir /dev/null/d*'])(
  '%s creates no directory',
  (line) => running(line).rejects.toThrow('it would become one directory'),
);
