import { expect, test } from 'vitest';
import { messageNameAt, outlineOf } from './message-indexes.ts';

test('the name of a message includes a package with a hyphen', () => {
  const outline = outlineOf('syntax = "proto3"; package shop-db.orders; message Key {} message Value {}');
  expect(messageNameAt(outline, [1])).toBe('shop-db.orders.Value');
});
