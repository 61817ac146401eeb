import type { GlassFrame, Mark } from './glass.ts';

export const RECORDING_FORMAT = 'moldau-film-1';
/** The size limit of a recording. A simulator run with 20 partitions records about a third of this. */
export const RECORDING_BYTES_MAX = 128_000_000;

/** The JSON that `npm run sim -- --seed S --record FILE` writes. */
export interface Recording {
  readonly format: typeof RECORDING_FORMAT;
  readonly title: string;
  readonly reels: readonly PartitionRecording[];
}

/** The recording of one partition. Frames and marks are sorted by time. */
export interface PartitionRecording {
  readonly topic: string;
  readonly partition: number;
  readonly frames: readonly GlassFrame[];
  readonly marks: readonly Mark[];
}

/** Returns the path of the first invalid part of a value, or undefined if the value is valid. */
type Validator = (value: unknown) => string | undefined;

const is =
  (test: (value: unknown) => boolean): Validator =>
  (value) =>
    test(value) ? undefined : '';
const whole = is((value) => Number.isSafeInteger(value) && (value as number) >= -1);
const text = is((value) => typeof value === 'string' && value.length <= 10_000);
const oneOf = (...values: unknown[]) => is((value) => values.includes(value));
const orNull =
  (validate: Validator): Validator =>
  (value) =>
    value === null ? undefined : validate(value);

function list(validate: Validator, least: number, most: number): Validator {
  return (value) => {
    if (!Array.isArray(value) || value.length < least || value.length > most) return '';
    const index = value.findIndex((each) => validate(each) !== undefined);
    return index < 0 ? undefined : `[${index}]${validate(value[index])}`;
  };
}

function inOrder(validate: Validator): Validator {
  return (value) => {
    const wrong = validate(value);
    if (wrong !== undefined) return wrong;
    const timed = value as readonly { readonly time: number }[];
    const index = timed.findIndex(({ time }, index) => time < (timed[index - 1]?.time ?? 0));
    return index < 0 ? undefined : `[${index}].time`;
  };
}

function fields(validators: Readonly<Record<string, Validator>>): Validator {
  return (value) => {
    if (typeof value !== 'object' || value === null) return '';
    for (const [name, validate] of Object.entries(validators)) {
      const wrong = validate((value as Record<string, unknown>)[name]);
      if (wrong !== undefined) return `.${name}${wrong}`;
    }
    return undefined;
  };
}

const ids = list(whole, 0, 64);
const ends = { logEndOffset: whole, highWatermark: whole };
const replica = fields({
  role: text,
  leaderEpoch: whole,
  epochs: list(fields({ epoch: whole, startOffset: whole }), 0, 64),
  logStartOffset: whole,
  flushedOffset: whole,
  writtenOffset: whole,
  ...ends,
});
const node = fields({
  id: whole,
  state: oneOf('heard', 'awaited', 'silent', 'gone', 'older'),
  votes: oneOf(true, false),
  replica: orNull(replica),
  member: orNull(fields({ role: text, epoch: whole, leader: whole, votedFor: whole, ...ends })),
});
const agreed = fields({ leader: whole, leaderEpoch: whole, replicas: ids, isr: ids, minInSync: whole });
const frame = fields({ time: whole, agreed: orNull(agreed), nodes: list(node, 0, 64) });
const mark = fields({ time: whole, source: oneOf('fault', 'decision', 'seen'), text });
const reel = fields({
  topic: text,
  partition: whole,
  frames: inOrder(list(frame, 1, 100_000)),
  marks: inOrder(list(mark, 0, 10_000)),
});
const recording = fields({ title: text, reels: list(reel, 1, 100) });

/** Parses a recording, or returns why the file is not one. */
export function readRecording(contents: string): Recording | { readonly why: string } {
  let value: { readonly format?: unknown } | null;
  try {
    value = JSON.parse(contents);
  } catch {
    return {
      why: contents.startsWith('{"format":"moldau-film-') ? 'it is truncated or corrupt' : 'it is not JSON',
    };
  }
  if (typeof value?.format !== 'string' || !value.format.startsWith('moldau-film-'))
    return { why: 'it is a different kind of JSON file' };
  if (value.format !== RECORDING_FORMAT) return { why: 'another version of Moldau wrote it' };
  const wrong = recording(value);
  return wrong === undefined ? (value as Recording) : { why: `its ${wrong.slice(1)} is missing or wrong` };
}
