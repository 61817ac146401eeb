import type { JsonBytes, RecordLine, Search } from '@moldau/operations/shapes';
import { useMemo, useState } from 'preact/hooks';
import { callApi, named } from '../../api.ts';
import { bytes, count, moment, visible, zone } from '../../format.ts';
import { Copy } from '../../parts/copy.tsx';
import { Dialog } from '../../parts/dialog.tsx';
import { Facts } from '../../parts/facts.tsx';
import { Opener } from '../../parts/opener.tsx';
import { Loaded } from '../../parts/problem.tsx';
import { State } from '../../parts/state.tsx';
import { CELL_CHARACTERS_MAX, Table } from '../../parts/table.tsx';
import { href, setQuery } from '../../route.ts';
import { mayOnSomeTopic } from '../../session.ts';
import { useQuery } from '../../use-query.ts';
import { Produce } from './produce.tsx';
import { bytesOf, hexOf, hexRows, indented, isJson } from './record-text.ts';

/** A hex dump shows at most this many bytes, because it takes five characters for each. */
const HEX_BYTES_MAX = 64 * 1024;

interface Props {
  readonly topic: string;
  /** `PARTITION:OFFSET` */
  readonly place: string;
  readonly search: Search;
}

export function RecordPanel({ topic, place, search: { as, schema, message, keyAs, keySchema } }: Props) {
  const [partition, offset] = place.split(':');
  const path = `topics/${named(topic)}/records/${partition}/${offset}`;
  const result = useQuery(path, (signal) =>
    callApi<RecordLine>('POST', path, { as, schema, message, keyAs, keySchema, exact: true }, signal),
  );
  const view = href(['topics', topic, 'records'], {
    from: `offset:${offset}`,
    partition,
    as,
    message,
    keyAs,
    open: place,
  });
  return (
    <Dialog
      title={`${topic}-${partition}, offset ${count(Number(offset))}`}
      isPanel
      onClose={() => setQuery({ open: undefined })}
    >
      <Loaded result={result} what="the record">
        {(record) => (
          <>
            <Facts
              facts={[
                [`time in ${zone()}`, moment(record.timestamp, true)],
                ['leader epoch', record.leaderEpoch],
              ]}
            />
            <div class="toolbar even">
              {mayOnSomeTopic('write') && !record.bytes && !record.cut && (
                <Opener label="Resend">{(close) => <Produce topic={topic} like={record} onClose={close} />}</Opener>
              )}
              <a href={view}>Link to this record</a>
              <Copy text={new URL(view, location.href).href} label="Copy the link" />
            </div>
            <RecordParts record={record} path={path} formats={{ as, keyAs }} />
          </>
        )}
      </Loaded>
    </Dialog>
  );
}

type Contents = Omit<RecordLine, 'topic' | 'timestamp' | 'leaderEpoch'>;

interface PartsProps {
  readonly record: Contents;
  /** The record's route, if it can be downloaded. */
  readonly path?: string;
  readonly formats?: Readonly<Record<'as' | 'keyAs', string | undefined>>;
}

/** The key, the value and the headers. */
export function RecordParts({ record, path, formats }: PartsProps) {
  return (
    <>
      <Part name="key" value={record.key} path={path} asHex={formats?.keyAs === 'hex'} record={keyPart(record)} />
      <Part name="value" value={record.value} path={path} asHex={formats?.as === 'hex'} record={record} />
      <Headers record={record} canSave={path !== undefined} />
    </>
  );
}

/** A key or a value in the cell of a table. */
export function beginning(value: JsonBytes, asHex: boolean) {
  if (value === null || value === '') return <span class="quiet">{value === null ? 'null' : 'empty'}</span>;
  if (typeof value === 'string' && !asHex) return visible(value.slice(0, CELL_CHARACTERS_MAX));
  return hexOf(bytesOf(value).subarray(0, CELL_CHARACTERS_MAX / 3));
}

interface PartProps {
  readonly name: 'key' | 'value';
  readonly value: JsonBytes;
  readonly path: string | undefined;
  readonly asHex: boolean;
  /** The decoded text or the decoding error. `bytes`, the full size, is set only for a truncated value. */
  readonly record: Pick<RecordLine, 'bytes' | 'decoded' | 'undecoded'>;
}

function keyPart({ decodedKey, undecodedKey }: Contents): PartProps['record'] {
  return { ...(decodedKey && { decoded: decodedKey }), ...(undecodedKey && { undecoded: undecodedKey }) };
}

function Part({ name, value, path, asHex, record }: PartProps) {
  const held = useMemo(() => bytesOf(value), [value]);
  const isCut = record.bytes !== undefined;
  const json = useMemo(
    () => record.decoded ?? (typeof value === 'string' && isJson(value, isCut) ? value : undefined),
    [value],
  );
  const ways = [...(json === undefined ? [] : ['indented']), ...(typeof value === 'string' ? ['raw'] : []), 'hex'];
  const [way, setWay] = useState(asHex ? 'hex' : ways[0]);
  const text = useMemo(() => {
    if (way === 'hex') return hexRows(held.subarray(0, HEX_BYTES_MAX));
    return visible(way === 'raw' ? (value as string) : indented(json!), true);
  }, [value, way]);
  const size = record.bytes ?? held.length;
  const shown = way === 'hex' ? Math.min(held.length, HEX_BYTES_MAX) : held.length;
  return (
    <section aria-label={name}>
      <div class="toolbar even part">
        <h3>{name}</h3>
        <span class="quiet">{value === null ? 'null' : bytes(size)}</span>
        {size > 0 && (
          <div class="actions">
            {ways.map((each) => (
              <button key={each} type="button" aria-pressed={each === way} onClick={() => setWay(each)}>
                {each}
              </button>
            ))}
            {!isCut && <Copy text={way === 'hex' ? hexOf(held) : way === 'raw' ? (value as string) : json!} />}
            {path && (
              <a href={`api/v1/${path}/${name}`} download>
                Save
              </a>
            )}
          </div>
        )}
      </div>
      {shown < size && (
        <p>
          <State is="warn">
            This is the first {bytes(shown)} of {bytes(size)}.
          </State>{' '}
          {path && 'Save downloads all of it.'}
        </p>
      )}
      {record.undecoded && (
        <p>
          <State is="warn">It cannot be decoded in this format:</State> {visible(record.undecoded)}
        </p>
      )}
      {size > 0 && <pre>{text}</pre>}
    </section>
  );
}

function Headers({ record: { headers, cut }, canSave }: { record: Contents; canSave: boolean }) {
  const written = (value: JsonBytes) =>
    value === null ? (
      <span class="quiet">null</span>
    ) : typeof value === 'string' ? (
      visible(value, true)
    ) : (
      hexOf(bytesOf(value))
    );
  return (
    <>
      <h3>headers</h3>
      {cut && (
        <p>
          <State is="warn">The key or the headers are truncated.</State>{' '}
          {canSave && 'Save, in the record list, downloads them in full.'}
        </p>
      )}
      <Table
        label="Headers"
        rows={[...headers.entries()]}
        keyOf={([index]) => index}
        columns={[
          { name: 'name', cell: ([, [name]]) => visible(name), is: 'mono' },
          { name: 'value', cell: ([, [, value]]) => written(value), is: 'mono wraps' },
        ]}
        empty="The record has no headers."
      />
    </>
  );
}
