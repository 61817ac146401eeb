import { expect, test } from 'vitest';
import { entityOf, entityText } from './quota-entity.ts';

test.each([
  ['web', 'client id web'],
  ['', 'client id ""'],
  [null, 'default client id'],
])('the client id %j reads as %s', (entityName, text) => {
  expect(entityText(entityOf([{ entityType: 'client-id', entityName }]))).toBe(text);
});
