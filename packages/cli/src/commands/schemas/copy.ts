import { setTimeout as sleep } from 'node:timers/promises';
import { counted, INT32_MAX } from '@moldau/core';
import type { RegistryError } from '@moldau/schemas/internal';
import type { Arguments, Help } from '../../command.ts';
import { CommandFailure } from '../../command-failure.ts';
import { endAs, openSide } from '../../schemas/open-registry.ts';
import { RegistryCopy } from '../../schemas/registry-copy.ts';
import { parseDuration } from '../../terminal/parse-duration.ts';
import { printJson, printLine, printNotice } from '../../terminal/print.ts';
import { ProgressBar } from '../../terminal/progress-bar.ts';

const flag = { type: 'boolean', default: false } as const;

export const options = {
  from: { type: 'string', describe: 'The source registry, as http[s]://HOST:PORT,…' },
  'from-config': { type: 'string', describe: 'A client .properties file with TLS and credentials for the source' },
  to: { type: 'string', describe: 'The target registry, as http[s]://HOST:PORT,…' },
  'to-config': { type: 'string', describe: 'A client .properties file with TLS and credentials for the target' },
  follow: { ...flag, describe: "Keep copying the source's changes" },
  interval: { type: 'string', describe: 'With --follow, the pause between two passes', defaultDescription: '10s' },
  finish: { ...flag, describe: 'Copy the rest of a read-only source, verify the target, and make it writable' },
  force: { ...flag, describe: 'Put a target that already has schemas into IMPORT mode' },
  'reuse-deleted-ids': { ...flag, describe: "Give the source's schemas ids that the target has deleted permanently" },
  'accept-unlisted-ids': { ...flag, describe: 'Copy although the source hides subjects from these credentials' },
  'accept-new-guids': { ...flag, describe: 'With --finish, accept a target that has assigned guids of its own' },
  json: { ...flag, describe: 'Print JSON at the end: { versions, imported, deleted, configs, mode }' },
} as const;

export const help: Help = {
  notes: [
    'The copy keeps texts, ids, guids, versions, references, metadata, soft deletions, configs and modes. A ' +
      "side's file can have `basic.auth.user.info`, `bearer.auth.token` and `schema.registry.ssl.*`.",
    'The command exits with 2 before it writes anything if the target cannot represent the source, an id or a ' +
      "version names another schema there, or the source seems to hide subjects. `--force` replaces the target's " +
      "configs, and blocks its clients' registrations until `--finish`.",
    'The built-in registry keeps the id of a permanently deleted schema. `--reuse-deleted-ids` gives it to the ' +
      "source's schema, with which the target's earlier records would be decoded too. Clients cache ids, so stop " +
      "those of the target first. The ids that another vendor's target has deleted cannot be detected.",
    'The built-in registry imports some schemas that it rejects as new ones, such as an Avro default of the wrong ' +
      'type, or a file that protoc rejects. The command warns of each subject whose latest version is one.',
    '`--follow` sends four requests per subject in each pass, and outlasts outages after the first pass. It ends ' +
      'when the target leaves `IMPORT` mode, and fails if the target then lacks a version.',
    "`--finish` raises the target's next id above all of the source's, or skips 100,000 if the source does not " +
      'report them. It fails while the target has a live version that the source has deleted permanently, so delete ' +
      'that version there too.',
    "In the JSON, `versions` counts the source's versions, and `mode` is the target's. The other fields count the " +
      'changes of this run.',
  ],
  examples: [
    ['Copy a registry, and keep following', 'moldau schemas copy --from http://old:8081 --to http://new:8081 --follow'],
    [
      'Let the target take over from a read-only source',
      'moldau schemas copy --from http://old:8081 --to http://new:8081 --finish',
    ],
  ],
};

export async function run(args: Arguments<typeof options>): Promise<void> {
  const usage = (message: string) => new CommandFailure('usage', message);
  if (args.follow && args.finish) throw usage('--follow cannot be combined with --finish');
  if (args.interval !== undefined && !args.follow) throw usage('--interval requires --follow');
  if (args.acceptNewGuids && !args.finish) throw usage('--accept-new-guids requires --finish');
  const intervalMs = parseDuration('interval', args.interval ?? '10s');
  if (intervalMs < 100 || intervalMs > INT32_MAX) throw usage(`--interval ${args.interval}: expected 100ms to 24d`);
  const [source, target] = [openSide('from', args.from, args.fromConfig), openSide('to', args.to, args.toConfig)];
  if (source.urls.some((url) => target.urls.includes(url))) throw usage('--from and --to name the same registry');
  using bar = new ProgressBar();
  const notify = (message: string) => {
    bar.end();
    printNotice(message);
  };
  const copy = new RegistryCopy({ ...args, source, target, notify, onProgress: bar.show.bind(bar) });
  try {
    await copy.pass();
    if (args.follow) await follow(copy, intervalMs, notify);
  } catch (error) {
    (copy.hasBegun ? endAs('failed', copy.remedyFor(error as RegistryError)) : endAs('rejected'))(error);
  }
  bar.end();
  if (args.json) return printJson(copy.report);
  printLine(summaryOf(copy));
  if (copy.report.mode === 'IMPORT') printNotice('clients cannot register schemas there until you add --finish');
}

/** Ends at a signal, or when the target has left IMPORT mode. */
async function follow(copy: RegistryCopy, intervalMs: number, notify: (message: string) => void): Promise<void> {
  if (copy.report.mode !== 'IMPORT')
    throw new CommandFailure('rejected', 'the target is in use, so --follow needs --force to put it into IMPORT mode');
  const stop = new AbortController();
  for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => stop.abort());
  for (let shown = ''; copy.report.mode === 'IMPORT';) {
    if (shown !== summaryOf(copy)) notify(summaryOf(copy));
    shown = summaryOf(copy);
    if (await sleep(intervalMs, false, { signal: stop.signal }).catch(() => true)) return;
    await copy.pass().catch((error: RegistryError) => {
      if (!error.retriable) throw error;
      notify(`still trying: ${error.message}`);
    });
  }
}

function summaryOf({ report: { versions, imported, deleted, configs, mode } }: RegistryCopy): string {
  const changes = `${counted(deleted, 'soft deletion')} and ${counted(configs, 'config')}`;
  return `the source has ${counted(versions, 'version')}; copied ${counted(imported, 'version')}, ${changes}; the target is in ${mode} mode`;
}
