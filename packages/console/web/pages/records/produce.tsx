import type { JsonBytes, NewRecord, Produced, RecordLine, TopicStats } from '@moldau/operations/shapes';
import { arraySyntaxWarning, JsonLines } from '@moldau/operations/terminal';
import { useState } from 'preact/hooks';
import { named, sendLines } from '../../api.ts';
import { bytes, count, counted } from '../../format.ts';
import { ChangeDialog, throwFailed } from '../../parts/change.tsx';
import { Field, FileField, useForm } from '../../parts/field.tsx';
import { State } from '../../parts/state.tsx';
import { address } from '../../route.ts';
import { shellLine } from '../../shell-line.ts';
import { tryParse, typedNumber, typedPairs } from '../../typed.ts';
import { useApi } from '../../use-query.ts';
import { type Encoding, EncodingChoice, useEncoding, usePart } from './produce-parts.tsx';
import { bytesOf, hexOf } from './record-text.ts';

/** A larger file is not loaded into the tab. The CLI can stream it. */
const FILE_BYTES_MAX = 16_000_000;
/** A longer record is too long to paste, so the command reads it from a file. */
const PIPE_CHARACTERS_MAX = 400;

interface Props {
  readonly topic: string;
  /** A record to resend, to any topic. Unedited fields keep their bytes, unless the topic has another schema. */
  readonly like?: RecordLine;
  readonly onClose: () => void;
}

type Form = Record<'topic' | 'headers' | 'partition' | 'message', string>;

export function Produce({ topic, like, onClose }: Props) {
  const headers = like?.headers.map(headerLine).join('\n') ?? '';
  const { form, bound } = useForm<Form>({ topic, headers, partition: '', message: '' });
  const [file, setFile] = useState<File>();
  const encoding = useEncoding(form.topic);
  const [key, value] = [usePart('key', like, encoding), usePart('value', like, encoding)];
  const isProtobuf = encoding.schemas?.value?.schemaType === 'PROTOBUF';
  const hasProtobufKey = encoding.schemas?.key?.schemaType === 'PROTOBUF';
  const message = isProtobuf ? form.message.trim() : '';
  const { value: line = '', fault } = tryParse(() => {
    if (isProtobuf && message === '' && value.needsMessage)
      throw new Error('The original may not be the first message type of its schema, so enter its message type');
    if (hasProtobufKey && key.needsMessage)
      throw new Error('The original key may not be the first message type of its schema, so send it as raw bytes');
    return file ? checked(file, topic) : JSON.stringify(recordOf(form, key.content(), value.content(), like));
  });
  const target = useApi<TopicStats[]>(form.topic !== '' && address(['topics', 'figures'], { names: form.topic }))
    .value?.[0];
  const httpError =
    target?.error ??
    (target?.allowed.includes('write') === false ? { what: `You need Write on topic ${form.topic}` } : undefined);
  const query = address([], encoding.schemas && { schema: 'true', message });
  const flags = [encoding.schemas && '--schema', message !== '' && ['--protobuf-message', message]];
  return (
    <ChangeDialog
      title={like ? 'Resend' : `Produce to ${topic}`}
      action="Send"
      fault={fault ?? httpError ?? encoding.fault}
      isReady={form.topic !== '' && encoding.isReady}
      pipe={`${shellLine(sourceOf(file, line))} | `}
      command={['produce', form.topic, (!file || isNdjson(file)) && ['--format', 'json'], flags]}
      run={() => (file ? sendFile(form.topic, query, file, encoding) : send(form.topic, query, `${line}\n`))}
      isMade="check the newest records of the topic before you send it again"
      onClose={onClose}
    >
      {like && <Field label="to topic" {...bound('topic')} />}
      {!file && (
        <>
          <Field lines={6} isMono {...value.field} />
          <div class="toolbar">
            <Field placeholder="none" isWide isMono {...key.field} />
            <Field label="partition" size={10} placeholder="by key" {...bound('partition')} />
          </div>
          <Field label="headers, one name=value per line" lines={2} isMono {...bound('headers')} />
        </>
      )}
      {((isProtobuf && value.isReencoded) || (hasProtobufKey && key.isReencoded)) && <DroppedFields />}
      <EncodingChoice encoding={encoding} />
      {isProtobuf && <Field label="message type" placeholder="the first" isMono {...bound('message')} />}
      {!like && (
        <FileField
          label="or a file: one value per line, or one record per line in a .ndjson or .jsonl file"
          onChange={setFile}
        />
      )}
    </ChangeDialog>
  );
}

function DroppedFields() {
  return (
    <p>
      <State is="warn">Only the fields above are sent.</State> The original may have others that its schema lacks.
    </p>
  );
}

/** The command whose output is piped to `moldau produce`. */
function sourceOf(file: File | undefined, line: string): string[] {
  if (file) return ['cat', file.name];
  return line.length > PIPE_CHARACTERS_MAX ? ['cat', 'record.ndjson'] : ['printf', '%s\\n', line];
}

async function send(topic: string, query: string, lines: string): Promise<string> {
  const { results } = await sendLines<Produced>(`topics/${named(topic)}/records${query}`, lines);
  throwFailed(
    results.map((result) => ('error' in result ? result : {})),
    'records',
  );
  const [first] = results;
  if (results.length !== 1 || first === undefined || 'error' in first)
    return `Produced ${counted(results.length, 'record')} to ${topic}.`;
  return `Produced to ${topic}-${first.partition} at offset ${count(first.offset)}.`;
}

function headerLine([name, value]: RecordLine['headers'][number]): string {
  return `${name}=${typeof value === 'string' ? value : hexOf(bytesOf(value))}`.replace(/[\r\n]/g, ' ');
}

/** Throws an Error if the form is invalid. */
function recordOf(form: Form, key: JsonBytes, value: JsonBytes, like: RecordLine | undefined): NewRecord {
  // Different headers can have the same line, so each original is used once.
  const originals = Map.groupBy(like?.headers ?? [], headerLine);
  const headers = form.headers.split('\n').flatMap((line): RecordLine['headers'] => {
    const same = originals.get(line) ?? [];
    const kept = same.length > 1 ? same.shift() : same[0];
    return kept === undefined ? typedPairs(line, 'header') : [kept];
  });
  return {
    ...(key !== null && { key }),
    value,
    ...(headers.length > 0 && { headers }),
    ...(form.partition !== '' && { partition: typedNumber(form.partition, 'partition') }),
  };
}

function isNdjson({ name }: File): boolean {
  return /\.(?:ndjson|jsonl)$/i.test(name);
}

function checked(file: File, topic: string): string {
  if (file.size === 0) throw new Error(`The file ${file.name} is empty`);
  if (file.size <= FILE_BYTES_MAX) return '';
  throw new Error(
    `The file is ${bytes(file.size)}, and this page sends at most ${bytes(FILE_BYTES_MAX)}. ` +
      `The command below takes any size, if no single record is larger than max.message.bytes of ${topic}`,
  );
}

async function sendFile(topic: string, query: string, file: File, { schemas }: Encoding): Promise<string> {
  const content = await file.arrayBuffer();
  const { value: text } = tryParse(() => new TextDecoder('utf-8', { fatal: true }).decode(content));
  if (text === undefined)
    throw new Error(`The file ${file.name} is not UTF-8, so nothing is sent. The command below sends any bytes`);
  if (isNdjson(file)) return await send(topic, query, text);
  const hasSchema = Boolean(schemas?.value);
  const lines = text.replace(/\n$/, '').split('\n');
  const jsonLines = new JsonLines();
  // Lines without a value stay as empty ones, so that errors have the file's line numbers.
  const records = lines.map((line) => {
    const value = hasSchema ? jsonLines.read(line) : line;
    return value === '' && line !== '' ? '\n' : `${JSON.stringify({ value })}\n`;
  });
  if (jsonLines.problemAtEnd !== undefined) throw new Error(`Nothing is sent, because ${jsonLines.problemAtEnd}`);
  const outcome = await send(topic, query, records.join(''));
  const warning = hasSchema ? undefined : arraySyntaxWarning(lines.slice(0, 2));
  return warning === undefined ? outcome : `${outcome} Note that ${warning}.`;
}
