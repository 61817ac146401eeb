/** The commit of each release, by the latest data format that it writes. docs/operations/upgrades.md has the same list. */
export const RELEASES = {
  1: '18fb15d',
  2: 'd5e57e2',
  3: 'd5d6eb4',
  4: 'c717777',
  5: 'd9ad67c',
  6: 'b95e493',
  7: 'ed78a47',
  8: 'ff4e62f',
  9: '47181b7',
  10: '7074932',
  11: 'b52ac34',
  12: 'da25611',
  16: 'e009f1e',
} as const;

export type ReleasedFormat = keyof typeof RELEASES;
