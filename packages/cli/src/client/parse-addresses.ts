import { addressesOf } from '@moldau/core';
import { CommandFailure } from '../command-failure.ts';

/** Parses the addresses that an option, a setting or a variable gives. Throws a CommandFailure that names `source`. */
export function parseAddresses(source: string, text: string, usesTls: boolean, remedy?: string): string[] {
  const addresses = addressesOf(text, usesTls, remedy);
  if ('invalid' in addresses) throw new CommandFailure('usage', `${source} '${text}': ${addresses.hint}`);
  return addresses;
}
