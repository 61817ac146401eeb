import type { GlassFrame, Mark } from './glass.ts';

export const FILM_FORMAT = 'moldau-film-1';
/** That of a seed with 20 partitions has a third of it. */
export const FILM_BYTES_MAX = 128_000_000;

/** What `npm run sim -- --seed S --film FILE` writes, as JSON. */
export interface Film {
  readonly format: typeof FILM_FORMAT;
  readonly title: string;
  readonly reels: readonly Reel[];
}

/** One partition. Frames and marks come in the order of their times. */
export interface Reel {
  readonly topic: string;
  readonly partition: number;
  readonly frames: readonly GlassFrame[];
  readonly marks: readonly Mark[];
}

/** Answers where a value departs from its form, as a path; undefined where it does not. */
type Form = (value: unknown) => string | undefined;

const is =
  (test: (value: unknown) => boolean): Form =>
  (value) =>
    test(value) ? undefined : '';
const whole = is((value) => Number.isSafeInteger(value) && (value as number) >= -1);
const text = is((value) => typeof value === 'string' && value.length <= 10_000);
const oneOf = (...values: unknown[]) => is((value) => values.includes(value));
const orNull =
  (form: Form): Form =>
  (value) =>
    value === null ? undefined : form(value);

function list(form: Form, least: number, most: number): Form {
  return (value) => {
    if (!Array.isArray(value) || value.length < least || value.length > most) return '';
    const index = value.findIndex((each) => form(each) !== undefined);
    return index < 0 ? undefined : `[${index}]${form(value[index])}`;
  };
}

function inOrder(form: Form): Form {
  return (value) => {
    const wrong = form(value);
    if (wrong !== undefined) return wrong;
    const timed = value as readonly { readonly time: number }[];
    const index = timed.findIndex(({ time }, index) => time < (timed[index - 1]?.time ?? 0));
    return index < 0 ? undefined : `[${index}].time`;
  };
}

function fields(forms: Readonly<Record<string, Form>>): Form {
  return (value) => {
    if (typeof value !== 'object' || value === null) return '';
    for (const [name, form] of Object.entries(forms)) {
      const wrong = form((value as Record<string, unknown>)[name]);
      if (wrong !== undefined) return `.${name}${wrong}`;
    }
    return undefined;
  };
}

const ids = list(whole, 0, 64);
const ends = { logEndOffset: whole, highWatermark: whole };
const replica = fields({
  ...{ role: text, leaderEpoch: whole, epochs: list(fields({ epoch: whole, startOffset: whole }), 0, 64) },
  ...{ logStartOffset: whole, flushedOffset: whole, writtenOffset: whole, ...ends },
});
const node = fields({
  ...{ id: whole, state: oneOf('heard', 'awaited', 'silent', 'gone', 'older'), votes: oneOf(true, false) },
  replica: orNull(replica),
  member: orNull(fields({ role: text, epoch: whole, leader: whole, votedFor: whole, ...ends })),
});
const agreed = fields({ leader: whole, leaderEpoch: whole, replicas: ids, isr: ids, minInSync: whole });
const frame = fields({ time: whole, agreed: orNull(agreed), nodes: list(node, 0, 64) });
const mark = fields({ time: whole, source: oneOf('fault', 'decision', 'seen'), text });
const reel = fields({
  ...{ topic: text, partition: whole },
  ...{ frames: inOrder(list(frame, 1, 100_000)), marks: inOrder(list(mark, 0, 10_000)) },
});
const film = fields({ title: text, reels: list(reel, 1, 100) });

/** The film in a file, or why it is none. */
export function readFilm(contents: string): Film | { readonly why: string } {
  let value: { readonly format?: unknown } | null;
  try {
    value = JSON.parse(contents);
  } catch {
    return {
      why: contents.startsWith('{"format":"moldau-film-') ? 'it ends too early or is damaged' : 'it is no JSON',
    };
  }
  if (typeof value?.format !== 'string' || !value.format.startsWith('moldau-film-'))
    return { why: 'it is JSON of another kind' };
  if (value.format !== FILM_FORMAT) return { why: 'another version of Moldau wrote it' };
  const wrong = film(value);
  return wrong === undefined ? (value as Film) : { why: `its ${wrong.slice(1)} is missing or wrong` };
}
