import { inspect } from 'node:util';
import { expect, test } from 'vitest';
import { listenerRow, listenerSetting, listenerSettingName } from './listener-settings.ts';
import { resolveConfiguration } from './resolve-configuration.ts';

const listeners = 'listeners=IN_SIDE://:1,OUT://:2\nlistener.security.protocol.map=IN_SIDE:PLAINTEXT,OUT:PLAINTEXT\n';

test("a listener's own value wins over the node's", () => {
  const properties = `${listeners}security.inter.broker.protocol=SSL\nssl.client.auth=none\nlistener.name.OUT.ssl.client.auth=requested`;
  const { configuration, notes, errors } = resolveConfiguration({ properties });
  expect([notes, errors]).toEqual([[], []]);
  expect(listenerSetting(configuration, 'ssl.client.auth', 'OUT', 'PLAIN')).toBe('requested');
  expect(listenerSetting(configuration, 'ssl.client.auth', 'IN_SIDE')).toBe('none');
  expect(listenerSettingName(configuration, 'ssl.client.auth', 'OUT')).toBe('listener.name.out.ssl.client.auth');
});

test.each(['KAFKA_LISTENER_NAME_IN__SIDE_SSL_KEYSTORE_TYPE', 'KAFKA_LISTENER_NAME_IN_SIDE_SSL_KEYSTORE_TYPE'])(
  '%s wins over the file',
  (variable) => {
    const properties = `${listeners}listener.name.in_side.ssl.keystore.type=PKCS12`;
    const { configuration } = resolveConfiguration({ properties, environment: { [variable]: 'PEM' } });
    expect(listenerSetting(configuration, 'ssl.keystore.type', 'IN_SIDE')).toBe('PEM');
  },
);

test.each([
  ['listener.name.out.ssl.client.auht', 'no such setting; did you mean listener.name.out.ssl.client.auth?'],
  ['listener.name.elsewhere.ssl.client.auth', 'no such listener or mechanism; the listeners are IN_SIDE, OUT'],
])('%s is a note on an open node, and stops a secured one', (name, why) => {
  const properties = `${listeners}${name}=required\n`;
  const line = expect.stringContaining(`${name}: ${why}`);
  expect(resolveConfiguration({ properties })).toMatchObject({ notes: [line], errors: [] });
  expect(resolveConfiguration({ properties: `${properties}security.inter.broker.protocol=SSL` }).errors).toContainEqual(
    line,
  );
});

test('a listener without its protocol is rejected on a secured node, beside a key, and where it is named like one', () => {
  const line = expect.stringContaining('has no protocol; add');
  expect(resolveConfiguration({ properties: 'listeners=OUT://:1' })).toMatchObject({ errors: [], notes: [] });
  expect(resolveConfiguration({ properties: 'listeners=OUT_TLS://:1' })).toMatchObject({ errors: [], notes: [line] });
  const key = 'ssl.keystore.location=a.pem';
  const controller = `listeners=PLAINTEXT://:1,C://:2\ncontroller.listener.names=C\n${key}`;
  expect(resolveConfiguration({ properties: controller }).errors).toEqual([]);
  for (const properties of ['listeners=OUT://:1,SSL://:2', 'listeners=TLS_OUT://:1', `listeners=OUT://:1\n${key}`])
    expect(resolveConfiguration({ properties }).errors).toEqual([line]);
  expect(resolveConfiguration({ properties: 'listener.security.protocol.map=PLAINTEXT:TLS' }).errors).toEqual([
    expect.stringContaining('PLAINTEXT:TLS has an unknown security protocol'),
  ]);
});

test('W14: a secret appears nowhere, however it was typed', () => {
  const whole = resolveConfiguration({
    properties: `${listeners}ssl.key.password="hunter2"\nlistener.name.out.ssl.keystore.password=hunter2`,
    sets: ['ssl.truststore.password hunter2'],
  });
  expect(listenerSetting(whole.configuration, 'ssl.keystore.password', 'OUT')?.reveal()).toBe('hunter2');
  const cut = resolveConfiguration({ properties: 'ssl.keystore.key=-----BEGIN PRIVATE KEY-----\nhunter2\n-----END' });
  expect(cut.errors).toEqual([expect.stringContaining('the PEM text is truncated')]);
  for (const resolved of [whole, cut])
    expect(JSON.stringify(resolved) + inspect(resolved, { depth: 5 })).not.toContain('hunter2');
});

test('only the key file locations and types of a listener are dynamic', () => {
  expect(listenerRow('listener.name.out.ssl.keystore.location')?.scope).toBe('per-broker');
  expect(listenerRow('listener.name.out.ssl.keystore.password')).not.toHaveProperty('scope');
  expect(listenerRow('listener.name.out.plain.ssl.keystore.location')).toBeUndefined();
  expect(listenerRow('listener.name.out.log.dirs')).toBeUndefined();
});
