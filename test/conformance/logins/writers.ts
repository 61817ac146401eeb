import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import kafkajs from 'kafkajs';
import { cachedFolder, install } from '../../kit/installation.ts';
import { runProgram } from '../../kit/run-program.ts';
import { goProgram } from '../clients/franz-go.ts';
import { java, javaOptions } from '../clients/java.ts';
import { kcat } from '../clients/kcat.ts';
import { confluentKafka, debianKafkaPython, kafkaPython } from '../clients/python.ts';

/**
 * One authentication attempt and its records. For OAUTHBEARER, `user` and `password` are the credentials at the issuer.
 */
export interface Attempt {
  readonly value: string;
  readonly mechanism: string;
  readonly user: string;
  readonly password: string;
  /** Greater than 1 only for OAUTHBEARER. */
  readonly records: number;
}

export interface Where {
  readonly bootstrap: string;
  readonly topic: string;
  readonly tokenUrl: string;
}

/** A third-party client that authenticates and produces. */
export interface Writer {
  readonly name: string;
  readonly takesTokens?: true;
  install(): Promise<unknown>;
  /** Resolves to the client's error for each attempt, or to an empty string for a success. */
  write(where: Where, attempts: readonly Attempt[]): Promise<string[]>;
}

const wordsOf = ({ value, mechanism, user, password, records }: Attempt) => [
  value,
  mechanism,
  user,
  password,
  String(records),
];

function oneByOne(write: (where: Where, attempt: Attempt) => Promise<unknown>): Writer['write'] {
  return async (where, attempts) => {
    const said: string[] = [];
    for (const attempt of attempts)
      said.push(
        await write(where, attempt).then(
          () => '',
          (error: Error) => error.message.replace(/^.*?: exit \d+: /s, ''),
        ),
      );
    return said;
  };
}

function inPython(client: typeof kafkaPython, library: string): Writer {
  const script = join(import.meta.dirname, 'write.py');
  return {
    name: client.name,
    install: client.install,
    write: oneByOne(async ({ bootstrap, topic, tokenUrl }, attempt) =>
      runProgram(await client.interpreter(), [script, library, bootstrap, topic, ...wordsOf(attempt), tokenUrl]),
    ),
  };
}

async function builtInGo(): Promise<string> {
  const source = join(import.meta.dirname, '../clients/franz-go');
  const state = createHash('sha256');
  for (const file of ['go.mod', 'login/main.go']) state.update(readFileSync(join(source, file)));
  const folder = await cachedFolder(`franz-go-login-${state.digest('hex').slice(0, 12)}`, async (fresh) => {
    await install(await goProgram(), ['build', '-C', source, '-o', join(fresh, 'login'), './login']);
  });
  return join(folder, 'login');
}

async function inKafkaJs({ bootstrap, topic }: Where, { value, mechanism, user, password }: Attempt): Promise<void> {
  const sasl = { mechanism: mechanism.toLowerCase() as 'plain', username: user, password };
  const kafka = new kafkajs.Kafka({ brokers: bootstrap.split(','), sasl, logLevel: kafkajs.logLevel.NOTHING });
  const producer = kafka.producer({ createPartitioner: kafkajs.Partitioners.DefaultPartitioner });
  try {
    await producer.connect();
    await producer.send({ topic, messages: [{ value }] });
  } finally {
    await producer.disconnect();
  }
}

export const writers: readonly Writer[] = [
  {
    name: 'java',
    takesTokens: true,
    install: java.install,
    async write({ bootstrap, topic, tokenUrl }, attempts) {
      const words = [join(import.meta.dirname, 'Write.java'), bootstrap, topic, tokenUrl, ...attempts.flatMap(wordsOf)];
      return String(await runProgram('java', [...(await javaOptions()), ...words], { timeoutMs: 120_000 })).split('\n');
    },
  },
  { ...inPython(confluentKafka, 'librdkafka'), takesTokens: true },
  {
    name: 'kcat',
    install: kcat.install,
    write: oneByOne(({ bootstrap, topic }, { value, mechanism, user, password }) => {
      const login = [
        'security.protocol=SASL_PLAINTEXT',
        `sasl.mechanism=${mechanism}`,
        `sasl.username=${user}`,
        `sasl.password=${password}`,
      ];
      const words = ['-P', '-b', bootstrap, '-t', topic, ...login.flatMap((setting) => ['-X', setting])];
      return runProgram('kcat', words, { input: Buffer.from(`${value}\n`) });
    }),
  },
  { name: 'kafkajs', install: async () => {}, write: oneByOne(inKafkaJs) },
  inPython(kafkaPython, 'kafka-python'),
  inPython(debianKafkaPython, 'kafka-python'),
  {
    name: 'franz-go',
    install: builtInGo,
    write: oneByOne(async ({ bootstrap, topic }, attempt) =>
      runProgram(await builtInGo(), [bootstrap, topic, ...wordsOf(attempt)]),
    ),
  },
];
