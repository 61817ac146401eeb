import { checkOptions, invalidConfig } from '@moldau/core';
import { checkIntegers } from './argument-checks.ts';

/** What a process reports to `NAME.moldau-status`, from which `moldau apps` and the console read its state. */
export interface StatusOptions {
  /** The process is `behind` when a record or a due job has waited this long. Defaults to 300,000. */
  readonly behindMs?: number | undefined;
  /** A source is `behind` when the other system retains this much for it. Defaults to 1 GiB. */
  readonly behindBytes?: number | undefined;
  /** With `codes`, reports omit the messages of errors, which may quote keys and values. Defaults to `messages`. */
  readonly errors?: 'messages' | 'codes' | undefined;
}

export interface StatusSettings {
  readonly isEnabled: boolean;
  readonly behindMs: number;
  readonly behindBytes: number;
  readonly hasMessages: boolean;
}

/** Applies the defaults. Throws INVALID_CONFIG for an invalid option. */
export function statusSettingsOf(given: StatusOptions | false | undefined, call: string): StatusSettings {
  const options = given === false || given === undefined ? {} : given;
  if (typeof options !== 'object' || options === null)
    throw invalidConfig(`the \`status\` of ${call}`, "pass false, or options such as { errors: 'codes' }");
  checkOptions(options, { behindMs: 'number', behindBytes: 'number', errors: true });
  const { behindMs = 300_000, behindBytes = 1024 ** 3, errors = 'messages' } = options;
  checkIntegers({ behindMs, behindBytes }, 1, call);
  if (errors !== 'messages' && errors !== 'codes')
    throw invalidConfig(`the \`status.errors\` of ${call}`, "pass 'messages' or 'codes'");
  return { isEnabled: given !== false, behindMs, behindBytes, hasMessages: errors === 'messages' };
}
