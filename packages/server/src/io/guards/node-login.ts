import { type Configuration, StartRefused } from '@moldau/core';
import type { PeerLogin } from './peer-login.ts';

export function nodeLogin(_configuration: Configuration, listener: string): PeerLogin {
  throw new StartRefused(
    `nodes cannot log in to ${listener} by sasl.jaas.config yet`,
    'let them show certificates, by SSL',
  );
}
