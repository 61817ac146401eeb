// Every test at full counts, the console's too; then a million damaged requests, minutes of each troubled group and of copies in
// transactions, open and under SASL_SSL, and 500 MB that are compacted while nodes die; beside all that an hour of chaos.
// CI runs the same, shortened.
// With arguments only vitest runs, which gets them; the environment may raise the counts further.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { readTestReport } from './test-report.js';

/** Read by the tests that draw cases at random. */
const fullCounts = {
  MOLDAU_MESSAGES: '10000',
  RAFT_SEEDS: '10000',
  CONTROLLER_RUNS: '5000',
  GROUP_RUNS: '10000',
  STORAGE_SEEDS: '1000',
  KILLED_WORKER_RECORDS: '20000',
  MEMBER_RUNS: '1000',
};

/** As in CI: lives that no commit has seen. */
const commits = spawnSync('git', ['rev-list', '--count', 'HEAD'], { encoding: 'utf8' }).stdout;
const { MOLDAU_FRESH_SEED = String(Number(commits) * 1000) } = process.env;
process.stdout.write(`MOLDAU_FRESH_SEED=${MOLDAU_FRESH_SEED}\n`);

const everyRound = ['rounds', 'rounds-acks-1', 'rounds-unflushed'].flatMap((name) => ['--only', name]);
const groups = ['--client', 'group-churn', '--client', 'consumer-group-churn', '--seconds', '180'];
const transactions = ['--client', 'exactly-once', '--client', 'kafka-streams', '--seconds', '300'];
const longRuns = [
  ['run', 'console:whole'],
  ['run', 'differential:rights'],
  ['run', 'fuzz', '--', '--frames', '1000000'],
  ['run', 'conformance', '--', ...groups],
  ['run', 'conformance', '--', ...groups, '--secure'],
  ['run', 'conformance', '--', ...transactions],
  ['run', 'conformance', '--', ...transactions, '--secure'],
  ['run', 'conformance', '--', '--client', 'quota-tools', '--quota-seconds', '30'],
  ['run', 'conformance', '--', '--client', 'compaction', '--megabytes', '500', '--kills', '100'],
];
/** Its clusters sleep most of the time, so it leaves the processor to the others. */
const chaos = ['run', 'chaos', '--', ...everyRound, '--rounds', '40', '--seconds', '180'];

const folder = mkdtempSync(join(tmpdir(), 'moldau-verify-'));
const report = join(folder, 'report.json');
const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
const given = process.argv.slice(2);
const chaosEnded = given.length > 0 ? undefined : once(spawn('npm', chaos, { stdio: 'inherit' }), 'exit');
const { status } = spawnSync('vitest', ['run', '--testTimeout=3600000', ...reporters, ...given], {
  stdio: 'inherit',
  env: { ...fullCounts, ...process.env, MOLDAU_FRESH_SEED },
});
const { passed, failed, skipped } = existsSync(report) ? readTestReport(report) : { passed: 0, failed: 1, skipped: 0 };
rmSync(folder, { recursive: true });
const stages = given.length > 0 ? [] : longRuns.map((run) => spawnSync('npm', run, { stdio: 'inherit' }).status === 0);
if (chaosEnded !== undefined) stages.push((await chaosEnded)[0] === 0);
const count = (wanted) => stages.filter((isGood) => isGood === wanted).length;
process.stdout.write(`${passed + count(true)} passed, ${failed + count(false)} failed, ${skipped} skipped\n`);
process.exitCode = status === 0 && failed + count(false) === 0 ? 0 : 1;
