// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these texts are placeholders
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type ClientOptions, clientConfiguration, resolveConfiguration, Secret } from '@moldau/core';
import { clientAuthenticator, parseScramArguments } from '@moldau/security';
import { clientTls } from '@moldau/security/tls';
import { expect, onTestFinished, test, vi } from 'vitest';
import { systemClock } from '../process/clock.ts';
import { listenerJaas } from './listener-jaas.ts';

const PLAIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
const random = { bytes: (count: number) => Buffer.alloc(count, 1) };

function passwordInFile(value: string, options: string): string | undefined {
  const directory = mkdtempSync(join(tmpdir(), 'moldau-jaas-'));
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(directory, { recursive: true });
  });
  const file = join(directory, 'jaas.conf');
  writeFileSync(file, `KafkaServer { ${PLAIN} user_ana=${value}; };\nClient { a.B required password="\${UNUSED}"; };`);
  const KAFKA_OPTS = `-Djava.security.auth.login.config=${file} ${options}`;
  vi.stubEnv('KAFKA_OPTS', KAFKA_OPTS);
  const { configuration, notes } = resolveConfiguration({ environment: { KAFKA_OPTS } });
  expect(notes).toEqual([]);
  return listenerJaas(configuration, 'CLIENTS', 'PLAIN')?.users.get('ana')?.reveal();
}

// The expected values are those of Java's ConfigFile.
test.each([
  ['"${A}"', '-DA=b-secret', 'b-secret'],
  ['"x${A}y${b.c}${/}"', '-DA=1 -Db.c=2=3', 'x1y2=3/'],
  ['"${A}"', '-DA=first -DA=last', 'last'],
  ['"${A}"', '-DA=$&\\n', '$&\\n'],
  ['"x${A}"', '-DA', 'x'],
  ['"\\044{A}"', '-DA=1', '1'],
  ['"${env:A}"', '-Denv:A=1', '1'],
  ['"a$b${c"', '-Dc=1', 'a$b${c'],
])('a JAAS file with %s and %s has the password %s', (value, options, password) => {
  expect(passwordInFile(value, options)).toBe(password);
});

test.each([
  ['"${A}"', '', 'user_ana contains the placeholder ${A}, which is not expanded'],
  ['"${env:A}"', '-DA=hunter2', 'the placeholder ${env:A}'],
  ['"${A}"', '-DA=', 'expands to an empty value'],
  ['"${A}"', '-DA=${hunter2} -Dhunter2=x', 'the placeholder ${A}'],
  ['"${{A}}"', '-DA=hunter2', 'a ${…} placeholder'],
  ['"${A:-hunter2}"', '', 'a ${…} placeholder'],
  ['"x${hunter2}"', '', 'a ${…} placeholder'],
  ['"$(ANA)"', '', 'the placeholder $(ANA)'],
  ['${A}', '-DA=hunter2', 'has no quotes around it'],
])('a JAAS file with %s and %j is rejected, and no secret is shown', (value, options, message) => {
  expect(() => passwordInFile(value, options)).toThrow(message);
  expect(() => passwordInFile(value, options)).not.toThrow('hunter2');
});

test.each([
  [`listener.name.sasl_ssl.plain.sasl.jaas.config=${PLAIN} password="hunter2" user_ana="\${A}";`, '${A}'],
  [`listener.name.sasl_ssl.plain.sasl.jaas.config=${PLAIN} user_ana="$ANA_PASSWORD";`, '$SOME_NAME'],
  [`listener.name.sasl_ssl.plain.sasl.jaas.config=${PLAIN} user_ana="x:\${hunter2}";`, '${…}'],
  ['ssl.keystore.password=${env:A}', '${env:A}'],
  ['listener.name.sasl_ssl.ssl.key.password=${A:-hunter2}', '${…}'],
  ['console.token={{ token }}', '{{ token }}'],
  ['schema.registry.url=http://hunter2:${A}@localhost:8081', '${A}'],
])('a node rejects %s', (set, placeholder) => {
  const { errors } = resolveConfiguration({ sets: ['listeners=SASL_SSL://:9092', set] });
  expect(errors).toEqual([expect.stringContaining(placeholder)]);
  expect(errors[0]).not.toContain('hunter2');
});

test.each(['$UPER_SECRET_7', 'k${9aB}x'])('a node tries %s as the password of a keystore', (password) => {
  const sets = ['ssl.keystore.password', 'listener.name.ssl.ssl.key.password'].map((name) => `${name}=${password}`);
  expect(resolveConfiguration({ sets: ['listeners=SSL://:9092', ...sets] }).errors).toEqual([]);
});

test('a rejected password that only resembles a shell variable is not shown', () => {
  const set = `listener.name.sasl_ssl.plain.sasl.jaas.config=${PLAIN} user_ana="$UPER_SECRET";`;
  const { errors } = resolveConfiguration({ sets: ['listeners=SASL_SSL://:9092', set] });
  expect(errors).toEqual([expect.not.stringContaining('UPER')]);
  expect(() => passwordInFile('"$UPER_SECRET"', '')).toThrow('user_ana contains a placeholder of the form $SOME_NAME');
});

test('an open node rejects a placeholder only in a credential that it reads', () => {
  expect(resolveConfiguration({ sets: ['console.token=${A}'] }).errors).toHaveLength(1);
  expect(resolveConfiguration({ sets: ['ssl.key.password=${A}', 'console.token=$ecret{}'] }).errors).toEqual([]);
});

test('an octal escape writes a literal ${ into a JAAS text', () => {
  const set = `listener.name.sasl_ssl.plain.sasl.jaas.config=${PLAIN} user_ana="a\\044{b}";`;
  const { configuration, errors } = resolveConfiguration({ sets: ['listeners=SASL_SSL://:9092', set] });
  expect([errors, listenerJaas(configuration, 'SASL_SSL', 'PLAIN')?.users.get('ana')?.reveal()]).toEqual([[], 'a${b}']);
});

test.each(['name=ana,password=${A}', 'name="${A}",password=x'])('--add-scram rejects %s', (fields) => {
  expect(() => parseScramArguments(new Secret(`SCRAM-SHA-512=[${fields}]`), random)).toThrow('the placeholder ${A}');
});

function login(options: ClientOptions, token?: string) {
  const configuration = clientConfiguration({ securityProtocol: 'SASL_SSL', ...options });
  return clientAuthenticator(configuration, {
    token,
    random,
    clock: systemClock,
    readFile: async () => Buffer.alloc(0),
  });
}

test('a client names the placeholder in each kind of credential', () => {
  const saslJaasConfig = `${PLAIN} username="ana" password="\${env:PW}";`;
  expect(() => login({ saslJaasConfig })).toThrow('password in sasl.jaas.config contains the placeholder ${env:PW}');
  expect(() => login({ username: 'ana', password: '${file:/run/secrets:pw}' })).toThrow('${file:/run/secrets:pw}');
  expect(() => login({ username: '${USER}', password: 'x' })).toThrow('username contains the placeholder ${USER}');
  expect(() => login({}, '${TOKEN}')).toThrow('token contains the placeholder ${TOKEN}');
  expect(() => clientTls(clientConfiguration({ sslKeyPassword: '${PW}' }))).toThrow('ssl.key.password contains');
});

test('a client sends a password that only contains such characters, and ignores a JAAS text that it does not use', () => {
  expect(login({ username: 'ana', password: 'x${9aB}k' })).toBeDefined();
  const saslJaasConfig = `${PLAIN} username="ana" password="\${env:PW}";`;
  expect(login({ saslJaasConfig, username: 'bo', password: 'x' })).toBeDefined();
});

test('a client sends an existing password that resembles a shell variable', () => {
  expect(login({ username: 'ana', password: '$UPER_SECRET' })).toBeDefined();
  expect(clientTls(clientConfiguration({ sslKeyPassword: '$UPER_SECRET' }))).toBeDefined();
});
