import { expect, test } from 'vitest';
import { settingsFromEnvironment } from './environment.ts';
import { reasonWithoutEffect } from './reason-without-effect.ts';

test("the Bitnami image's variables for mutual TLS take effect, unless the setting itself is given", () => {
  const bitnami = { KAFKA_TLS_CLIENT_AUTH: 'required', KAFKA_TLS_EXTERNAL_CLIENT_AUTH: 'requested' };
  expect(Object.fromEntries(settingsFromEnvironment(bitnami))).toEqual({
    'ssl.client.auth': { text: 'required', origin: 'KAFKA_TLS_CLIENT_AUTH' },
    'listener.name.external.ssl.client.auth': { text: 'requested', origin: 'KAFKA_TLS_EXTERNAL_CLIENT_AUTH' },
  });
  const explicit = settingsFromEnvironment({ KAFKA_SSL_CLIENT_AUTH: 'none', ...bitnami });
  expect(explicit.get('ssl.client.auth')?.text).toBe('none');
});

test.each(['KAFKA_TLS_TYPE', 'KAFKA_CERTIFICATE_PASSWORD', 'KAFKA_CLIENT_USERS', 'KAFKA_CLIENT_PASSWORDS'])(
  '%s is not dropped silently',
  (variable) => {
    const [name] = settingsFromEnvironment({ [variable]: 'x' }).keys();
    expect(reasonWithoutEffect(name ?? '')).toContain('Bitnami');
  },
);
