import { expect, test } from 'vitest';
import { subjectPath } from './registry-calls.ts';

test.each(['', '.', '..'])("the subject '%s' does not address the global config", (subject) => {
  expect(() => subjectPath(subject, 'config')).toThrow('a URL cannot contain this name');
});
