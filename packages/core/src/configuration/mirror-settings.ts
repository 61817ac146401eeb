import type { Settings } from './setting.ts';

/** Mirroring. Everything else about a mirror is an option of `moldau mirror create`. */
export const mirrorSettings = {
  'mirror.secret.file': {
    type: 'string',
    default: null,
    moldauOnly: true,
    meaning:
      'A file with the keys that encrypt the source credentials of mirrors, one key of at least 32 characters per line. The first key encrypts, and every key decrypts. Give all brokers the same keys, and keep the file outside `log.dirs`. `moldau up` creates one.',
  },
} as const satisfies Settings;
