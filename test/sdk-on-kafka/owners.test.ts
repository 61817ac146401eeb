// The command recognizes applications that keep their topics on Apache Kafka.
import { connect } from '@moldau/client';
import { expect, onTestFinished, test } from 'vitest';
import { startKafka } from '../kit/clusters/apache-kafka.ts';
import { moldau } from '../kit/programs/moldau.ts';
import { leaveApplications } from '../kit/stopped-applications.ts';

test('commands name the application that a change harms', async () => {
  const kafka = await startKafka();
  onTestFinished(() => kafka.stop());
  await using client = await connect({ bootstrap: kafka.bootstrap, protocol: 'kafka' });
  await leaveApplications(client);
  const run = async (line: string) => {
    const { code, stderr } = await moldau(line.split(' '), '', kafka.bootstrap);
    return `${code} ${stderr}`;
  };
  expect(await run('topics alter sums-in --partitions 3')).toMatch(/^2 .*the topology 'sums'/);
  expect(await run('topics alter jobs.requests --partitions 4')).toMatch(/^0 warning: the scheduler 'jobs' reads/);
  expect(await run('groups reset-offsets feed --all-topics --to-latest --execute')).toMatch(/^2 .*the source 'feed'/);
  expect(await run('groups delete jobs')).toMatch(/^0 warning: .*the scheduler 'jobs'/);
  expect(await run('topics delete jobs.waiting.changelog')).toMatch(/^0 warning: .*all waiting jobs/);
});
