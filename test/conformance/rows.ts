export interface Row {
  readonly client: string;
  readonly version: string;
  readonly scenario: string;
  /** The API under test and the version that the client chose, or null if the client never sent it. */
  readonly api: string | null;
  readonly apiVersion: number | null;
  readonly result: 'passed' | 'failed' | 'skipped';
  /** The reason for a failure or a skip, or details of a success. */
  readonly note?: string;
}

/** Formats a row as one line of text or JSON. */
export function report(row: Row, json: boolean): string {
  if (json) return `${JSON.stringify(row)}\n`;
  const { client, version, scenario, api, apiVersion, result, note } = row;
  const request = api === null ? '' : `${api} ${apiVersion}`;
  const why = note === undefined ? '' : `: ${note}`;
  return `${result}  ${`${client} ${version}`.padEnd(22)}  ${request.padEnd(26)}  ${scenario}${why}\n`;
}

export function summary(rows: readonly Row[]): string {
  const count = (result: Row['result']) => rows.filter((row) => row.result === result).length;
  return `${count('passed')} passed, ${count('failed')} failed, ${count('skipped')} skipped`;
}
