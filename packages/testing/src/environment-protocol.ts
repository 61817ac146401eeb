import type { Protocol } from '@moldau/client';
import { invalidConfig } from '@moldau/core';
import { keywordOf } from '@moldau/core/text';

/** Returns the protocol that `MOLDAU_PROTOCOL` names, or `auto` without it. Throws INVALID_CONFIG for an unknown one. */
export function environmentProtocol(): Protocol | 'auto' {
  const text = process.env.MOLDAU_PROTOCOL || 'auto';
  const protocol = keywordOf(text, ['auto', 'moldau', 'kafka'] as const);
  if (protocol === undefined) throw invalidConfig(`MOLDAU_PROTOCOL '${text}' is unknown`, 'use auto, moldau or kafka');
  return protocol;
}
