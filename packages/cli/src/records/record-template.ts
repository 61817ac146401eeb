import type { ConsumerRecord } from '@moldau/client';
import { CommandFailure } from '../command-failure.ts';
import { escapedCharacter } from '../terminal/escapes.ts';

/** The letters of kcat's format strings. */
const fields: Readonly<Record<string, (record: ConsumerRecord) => string | number | Buffer>> = {
  s: ({ value }) => value ?? '',
  S: ({ value }) => value?.length ?? -1,
  k: ({ key }) => key ?? '',
  K: ({ key }) => key?.length ?? -1,
  t: ({ topic }) => topic,
  p: ({ partition }) => partition,
  o: ({ offset }) => offset,
  T: ({ timestamp }) => timestamp,
  h: ({ headers }) => headers.map(([name, value]) => `${name}=${value ?? ''}`).join(','),
  '%': () => '%',
};

/** Compiles a template such as `%k %s` to a record formatter. Throws a CommandFailure for an unknown letter. */
export function recordTemplate(template: string): (record: ConsumerRecord) => Buffer {
  if (!template.includes('%'))
    throw new CommandFailure('usage', `--format ${template}: expected value, json, or a template such as '%k %s'`);
  const parts = [...template.replace(/\\n$/, '').matchAll(/%(.?)|\\(x[0-7][\da-f]|.)|[^%\\]+|\\$/gis)].map(
    ([text, letter, escaped]) => {
      if (escaped !== undefined) return () => escapedCharacter(escaped) ?? escaped;
      if (letter === undefined) return () => text;
      const field = fields[letter];
      if (field !== undefined) return field;
      throw new CommandFailure(
        'usage',
        `--format: unknown field %${letter}; the fields are %${Object.keys(fields).join(' %')}`,
      );
    },
  );
  return (record) => Buffer.concat([...parts.map((part) => bytesOf(part(record))), Buffer.from('\n')]);
}

function bytesOf(value: string | number | Buffer): Buffer {
  return Buffer.isBuffer(value) ? value : Buffer.from(String(value));
}
