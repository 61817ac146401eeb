import assert from 'node:assert/strict';
import type { Cluster } from '@moldau/client';
import type { Logger } from '@moldau/core';
import { startCluster } from '@moldau/testing';
import { readTopic } from '../../packages/testing/src/read-topic.ts';
import { java } from '../kit/clients/java.ts';
import { endingIn, Issuer } from '../kit/issuer.ts';
import { type Attempt, type Destination, type Writer, writers } from './authentication/writers.ts';
import type { ConformanceTest, Step } from './conformance-test.ts';

const TOPIC = 'logins';
const PASSWORD = 'pässword=of,alice';
const WRONG = 'wrong-password-4f7c';
/** The lifetime of the tokens of the OAuth client `brief`. That client produces for twice as long. */
const BRIEF_SECONDS = 4;

interface AuthenticationContext extends Destination {
  readonly admin: Cluster;
  readonly issuer: Issuer;
  readonly log: string[];
}

/**
 * Starts a separate cluster on which only alice may produce. Each client authenticates with each SASL mechanism, and
 * must fail with wrong credentials.
 */
export const authentication: ConformanceTest = {
  name: 'logins',
  async install() {
    for (const writer of writers) await writer.install();
    return java.install();
  },
  async begin() {
    const issuer = await Issuer.start();
    issuer.clients.set('lasting', () => ({ sub: 'alice' }));
    issuer.clients.set('brief', () => ({ sub: 'alice', ...endingIn(BRIEF_SECONDS) }));
    issuer.clients.set('foreign', () => ({ sub: 'alice', iss: 'https://other.example' }));
    const log: string[] = [];
    const append = (message: string, fields = {}) => void log.push(`${message} ${JSON.stringify(fields)}`);
    const logger: Logger = { debug: append, info: append, warn: append, error: append, child: () => logger };
    const settings = {
      ...issuer.settings,
      'listener.security.protocol.map': 'PLAINTEXT:SASL_PLAINTEXT',
      'sasl.enabled.mechanisms': 'PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER',
      'sasl.oauthbearer.clock.skew.seconds': 2, // librdkafka checks its token's expiry only once a second
      'add.scram': 'SCRAM-SHA-512=[name=admin,password=admin]',
      'authorizer.class.name': 'moldau',
      'super.users': 'User:admin',
    };
    const cluster = await startCluster({ settings, logger });
    const admin = await cluster.client({ securityProtocol: 'SASL_PLAINTEXT', username: 'admin', password: 'admin' });
    await admin.admin.setUser('alice', PASSWORD);
    const resource = { resourceType: 'topic', resourceName: TOPIC, pattern: 'literal', host: '*' } as const;
    await admin.admin.addAcls([{ ...resource, permission: 'allow', principal: 'User:alice', operation: 'write' }]);
    await admin.admin.createTopic({ name: TOPIC, partitions: 3 });
    const context = { bootstrap: cluster.bootstrap, topic: TOPIC, tokenUrl: `${issuer.url}/token`, admin, issuer, log };
    const noSecrets = async () => {
      assert.deepEqual(
        log.filter((line) => [PASSWORD, WRONG, 'eyJ', 'internal error'].some((word) => line.includes(word))),
        [],
      );
      return `${log.length} lines`;
    };
    return {
      steps: [
        ...writers.map((writer) =>
          step(`${writer.name}: PLAIN and SCRAM, wrong passwords`, () => checkPasswords(writer, context)),
        ),
        ...writers.flatMap((writer) =>
          writer.takesTokens ? step(`${writer.name}: tokens`, () => checkTokens(writer, context)) : [],
        ),
        step('no password or token in the log', noSecrets),
      ],
      async end() {
        await cluster.stop();
        await issuer[Symbol.asyncDispose]();
      },
    };
  },
};

function step(scenario: string, run: Step['run']): Step {
  return { scenario, apis: [], run };
}

async function checkPasswords(writer: Writer, context: AuthenticationContext): Promise<string> {
  const attempts = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'].flatMap((mechanism) =>
    [PASSWORD, WRONG].map((password) => ({ mechanism, user: 'alice', password, records: 1 })),
  );
  const errors = await checkAttempts(writer, context, attempts, ({ password }) => password === PASSWORD);
  // kafka-python 2 sends raw SASL tokens, so it cannot receive an error message.
  if (writer.name !== 'kafka-python-2')
    for (const message of errors) assert.match(message, /the user is unknown or the password is wrong/);
  return errors.at(-1)!.slice(-110);
}

async function checkTokens(writer: Writer, context: AuthenticationContext): Promise<string> {
  const { issuer, log } = context;
  const attempts = Object.entries({ lasting: 1, brief: 2 * BRIEF_SECONDS * 4, foreign: 1 }).map(([user, records]) => ({
    mechanism: 'OAUTHBEARER',
    user,
    password: 'secret',
    records,
  }));
  issuer.given.clear();
  const [error = ''] = await checkAttempts(writer, context, attempts, ({ user }) => user !== 'foreign');
  assert.match(error, /invalid_token|the token is not accepted/);
  assert.ok(log.some((line) => line.includes('the token is from another issuer')));
  assert.ok(issuer.given.get('brief')! >= 2, 'the client must keep producing after its first token has expired');
  return `${issuer.given.get('brief')} tokens of ${BRIEF_SECONDS} s in a row; another issuer: ${error.slice(-70)}`;
}

/**
 * Checks that valid attempts stored all their records, and invalid ones none. Resolves to the errors of the invalid
 * ones.
 */
async function checkAttempts(
  writer: Writer,
  context: AuthenticationContext,
  credentials: readonly Omit<Attempt, 'value'>[],
  isValid: (attempt: Attempt) => boolean,
): Promise<string[]> {
  const attempts = credentials.map((one, index) => ({ ...one, value: `${writer.name}-${one.mechanism}-${index}` }));
  const errors = await writer.write(context, attempts);
  const values = (await readTopic(context.admin, TOPIC)).map(({ value }) => String(value));
  for (const [index, attempt] of attempts.entries()) {
    const found = {
      hasFailed: errors[index] !== '',
      records: values.filter((value) => value === attempt.value).length,
    };
    const wanted = isValid(attempt) ? { hasFailed: false, records: attempt.records } : { hasFailed: true, records: 0 };
    assert.deepEqual(found, wanted, `${attempt.value}: ${found.records} records; ${errors[index]}`);
  }
  return attempts.flatMap((attempt, index) => (isValid(attempt) ? [] : errors[index]!.replaceAll(/\s+/g, ' ')));
}
