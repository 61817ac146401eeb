import type { DescribedTopic, Progress, RecordLine, Search } from '@moldau/operations/shapes';
import { useEffect, useRef, useState } from 'preact/hooks';
import { toHttpError } from '../../api.ts';
import { bytes, count, counted, moment, perSecond, visible, zone } from '../../format.ts';
import { paused } from '../../live.ts';
import { saveFile } from '../../parts/copy.tsx';
import { notify } from '../../parts/notice.tsx';
import { Opener } from '../../parts/opener.tsx';
import { Loading, Problem } from '../../parts/problem.tsx';
import { State } from '../../parts/state.tsx';
import { type Column, numberColumn, Table } from '../../parts/table.tsx';
import { hrefWith, route, setQuery } from '../../route.ts';
import { mayOnSomeTopic } from '../../session.ts';
import { beginning, RecordPanel } from './record.tsx';
import { bytesOf } from './record-text.ts';
import { RedriveDialog } from './redrive-dialog.tsx';
import { SearchForm, searchOf } from './search-form.tsx';
import { type Found, searchLines, useSearch } from './use-search.ts';

/** Scrolling this far from the newest record pauses a live tail. */
const READING_PIXELS = 160;

const LIMITS = {
  time: 'The search stopped after 30 s.',
  bytes: 'The search stopped after 1 GiB.',
  stopped: 'You stopped the search.',
  limit: '',
  end: '',
};

export function Records({ topic }: { topic: DescribedTopic }) {
  const search = searchOf(topic.name);
  const [, redraw] = useState(0);
  const { found, again, goOn, stop } = useSearch(topic.name, search);
  const records = useStill(found.records, search.follow === true);
  const open = route.value.query.get('open') ?? '';
  const isLive = search.follow === true;
  const order = isLive ? '' : search.from === 'newest' ? '-time' : 'time';
  const mayGoOn = !isLive && !found.isRunning && found.next !== undefined && found.ended !== 'end';
  return (
    <>
      <SearchForm topic={topic} onSearch={(isSame) => (isSame ? again() : redraw((drawn) => drawn + 1))} />
      <div class="toolbar even">
        <span class="quiet">
          {isLive ? <Pace progress={found.progress} /> : <Status found={found} search={search} />}
        </span>
        <div class="actions">
          {found.isRunning && !isLive && (
            <button type="button" onClick={stop}>
              Stop
            </button>
          )}
          {mayGoOn && (
            <button type="button" onClick={goOn}>
              Continue
            </button>
          )}
          <button type="button" aria-pressed={isLive} onClick={() => setQuery({ live: isLive ? undefined : 'yes' })}>
            Live
          </button>
          {records.length > 0 && (
            <button type="button" onClick={() => save(topic.name, records)}>
              Save {count(records.length)}
            </button>
          )}
          {records.length > 0 && mayOnSomeTopic('write') && (
            <Opener label="Redrive">
              {(close) => <RedriveDialog topic={topic.name} search={search} onClose={close} />}
            </Opener>
          )}
        </div>
      </div>
      <Problem error={found.error} retry={again} />
      <Undecoded part="key" reasons={records.map((row) => row.undecodedKey)} />
      <Undecoded part="value" reasons={records.map((row) => row.undecoded)} />
      {(records.length > 0 || found.error === undefined) && (
        <Table
          label="Records"
          rows={records}
          keyOf={(row) => `${row.partition}:${row.offset}`}
          order={order}
          columns={columnsFor(search)}
          empty={<None found={found} search={search} />}
        />
      )}
      {/^\d+:\d+$/.test(open) && <RecordPanel key={open} topic={topic.name} place={open} search={search} />}
    </>
  );
}

function columnsFor({ as, keyAs }: Search): Column<RecordLine>[] {
  const sizeOf = (row: RecordLine) => row.bytes ?? (row.value === null ? null : bytesOf(row.value).length);
  return [
    {
      name: 'time',
      title: `In ${zone()}`,
      cell: (row) => (
        <a href={hrefWith({ open: `${row.partition}:${row.offset}` })}>
          <Time ms={row.timestamp} />
        </a>
      ),
      sort: (row) => row.timestamp,
    },
    { name: 'partition', cell: (row) => row.partition, sort: (row) => row.partition, is: 'number' },
    numberColumn('offset', (row) => row.offset),
    { name: 'key', cell: (row) => beginning(row.decodedKey ?? row.key, keyAs === 'hex'), is: 'mono short' },
    { name: 'value', cell: (row) => beginning(row.decoded ?? row.value, as === 'hex'), is: 'mono rest' },
    { name: 'size', cell: (row) => bytes(sizeOf(row)), is: 'number quiet' },
  ];
}

/** The date is hidden on narrow screens. */
function Time({ ms }: { ms: number }) {
  const [first, time] = moment(ms, true).split(' ');
  return time === undefined ? (
    first
  ) : (
    <>
      <span class="roomy">{`${first} `}</span>
      {time}
    </>
  );
}

function Status({ found: { progress, ended }, search }: { found: Found; search: Search }) {
  if (progress === undefined) return null;
  const { read, of, matched } = progress;
  const matches = search.where || search.key ? `, ${count(matched)} ${matched === 1 ? 'matches' : 'match'}` : '';
  return (
    <>
      Read {count(read)} of {counted(of, 'record')}
      {matches}. {describeFailures(progress)}
      {ended && LIMITS[ended]}
    </>
  );
}

function describeFailures({ failed, failure = '' }: Progress): string {
  return failed > 0 ? `The filter failed on ${count(failed)}: ${visible(failure)}. ` : '';
}

/** Shows how many records arrive per second, and how many of them are displayed. */
function Pace({ progress }: { progress: Progress | undefined }) {
  const newest = useRef(progress);
  newest.current = progress;
  const [text, setText] = useState('Live.');
  useEffect(() => {
    let before = { matched: 0, skipped: 0, at: performance.now() };
    const timer = setInterval(() => {
      const now = { matched: 0, skipped: 0, ...newest.current, at: performance.now() };
      const [all, left] = [now.matched - before.matched, now.skipped - before.skipped].map(
        (added) => (1000 * Math.max(0, added)) / (now.at - before.at),
      );
      setText(`Live: ${perSecond(all)}${left! > 0 ? `, showing ${count(all! - left!)}` : ''}.`);
      before = now;
    }, 2000);
    return () => clearInterval(timer);
  }, []);
  return (
    <>
      {progress && describeFailures(progress)}
      {text}
    </>
  );
}

function Undecoded({ part, reasons }: { part: 'key' | 'value'; reasons: readonly (string | undefined)[] }) {
  const failed = reasons.filter((reason) => reason !== undefined);
  if (failed.length === 0) return null;
  return (
    <p role="status">
      <State is="warn">
        {count(failed.length)} of {counted(reasons.length, part)} cannot be decoded in this format:
      </State>{' '}
      {visible(failed[0]!)}. They are shown undecoded. Choose another format or schema.
    </p>
  );
}

function None({ found, search }: { found: Found; search: Search }) {
  if (search.follow) return <>New records appear here as they are written.</>;
  if (found.isRunning || found.ended === undefined) return <Loading what="records" />;
  if (search.key && search.keyAs !== 'avro' && search.partition === undefined)
    return <>No record has this key in the partition that the key hashes to. Try all partitions.</>;
  if (search.key || search.where) return <>No record matches so far.</>;
  return (
    <>
      {search.from === 'newest' ? 'No records yet. Produce one, or turn Live on.' : 'No records from this position on.'}
    </>
  );
}

/** Freezes a live tail while it is paused or scrolled, or while a record is open. */
function useStill(records: readonly RecordLine[], isLive: boolean): readonly RecordLine[] {
  const shown = useRef(records);
  useEffect(() => {
    if (!isLive) return;
    let wasReading = false;
    const look = () => {
      if (wasReading !== scrollY > READING_PIXELS) paused.value = wasReading = !wasReading;
    };
    addEventListener('scroll', look);
    return () => removeEventListener('scroll', look);
  }, [isLive]);
  if (!isLive || !(paused.value || route.value.query.has('open'))) shown.current = records;
  return shown.current;
}

/** Downloads the records in the format of `moldau produce --format json`. Truncated records are fetched in full. */
async function save(topic: string, records: readonly RecordLine[]): Promise<void> {
  const lines: string[] = [];
  try {
    for (const listed of records) {
      const { decoded: _text, undecoded: _why, ...rest } = listed.bytes || listed.cut ? await whole(listed) : listed;
      const { decodedKey: _key, undecodedKey: _whyNoKey, ...line } = rest;
      lines.push(`${JSON.stringify(line)}\n`);
    }
    saveFile(`${topic}.ndjson`, new Blob(lines));
  } catch (error) {
    notify(`Nothing was saved: ${toHttpError(error).what}`);
  }
}

async function whole({ topic, partition, offset }: RecordLine): Promise<RecordLine> {
  let found: RecordLine | undefined;
  const take = (lines: object[]) => {
    found ??= (lines as RecordLine[]).find((line) => line.offset === offset);
  };
  await searchLines(
    topic,
    { from: `offset:${offset}`, partition, limit: 1, whole: true },
    take,
    new AbortController().signal,
  );
  if (found === undefined)
    throw new Error(`offset ${offset} of partition ${partition} cannot be read any more; search again`);
  return found;
}
