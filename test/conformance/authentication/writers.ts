import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import kafkajs from 'kafkajs';
import { goProgram } from '../../kit/clients/franz-go.ts';
import { java, javaOptions } from '../../kit/clients/java.ts';
import { kcat } from '../../kit/clients/kcat.ts';
import { confluentKafka, debianKafkaPython, kafkaPython } from '../../kit/clients/python.ts';
import { cachedFolder, install } from '../../kit/installation.ts';
import { runProgram } from '../../kit/run-program.ts';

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

export interface Destination {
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
  write(destination: Destination, attempts: readonly Attempt[]): Promise<string[]>;
}

const argumentsOf = ({ value, mechanism, user, password, records }: Attempt) => [
  value,
  mechanism,
  user,
  password,
  String(records),
];

function oneByOne(write: (destination: Destination, attempt: Attempt) => Promise<unknown>): Writer['write'] {
  return async (destination, attempts) => {
    const errors: string[] = [];
    for (const attempt of attempts)
      errors.push(
        await write(destination, attempt).then(
          () => '',
          (error: Error) => error.message.replace(/^.*?: exit \d+: /s, ''),
        ),
      );
    return errors;
  };
}

function pythonWriter(client: typeof kafkaPython, library: string): Writer {
  const script = join(import.meta.dirname, 'write.py');
  return {
    name: client.name,
    install: client.install,
    write: oneByOne(async ({ bootstrap, topic, tokenUrl }, attempt) =>
      runProgram(await client.interpreter(), [script, library, bootstrap, topic, ...argumentsOf(attempt), tokenUrl]),
    ),
  };
}

async function buildGoWriter(): Promise<string> {
  const source = join(import.meta.dirname, '../../kit/clients/franz-go');
  const state = createHash('sha256');
  for (const file of ['go.mod', 'login/main.go']) state.update(readFileSync(join(source, file)));
  const folder = await cachedFolder(`franz-go-login-${state.digest('hex').slice(0, 12)}`, async (fresh) => {
    await install(await goProgram(), ['build', '-C', source, '-o', join(fresh, 'login'), './login']);
  });
  return join(folder, 'login');
}

async function writeWithKafkaJs(
  { bootstrap, topic }: Destination,
  { value, mechanism, user, password }: Attempt,
): Promise<void> {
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
      const words = [
        join(import.meta.dirname, 'Write.java'),
        bootstrap,
        topic,
        tokenUrl,
        ...attempts.flatMap(argumentsOf),
      ];
      return String(await runProgram('java', [...(await javaOptions()), ...words], { timeoutMs: 120_000 })).split('\n');
    },
  },
  { ...pythonWriter(confluentKafka, 'librdkafka'), takesTokens: true },
  {
    name: 'kcat',
    install: kcat.install,
    write: oneByOne(({ bootstrap, topic }, { value, mechanism, user, password }) => {
      const settings = [
        'security.protocol=SASL_PLAINTEXT',
        `sasl.mechanism=${mechanism}`,
        `sasl.username=${user}`,
        `sasl.password=${password}`,
      ];
      const words = ['-P', '-b', bootstrap, '-t', topic, ...settings.flatMap((setting) => ['-X', setting])];
      return runProgram('kcat', words, { input: Buffer.from(`${value}\n`) });
    }),
  },
  { name: 'kafkajs', install: async () => {}, write: oneByOne(writeWithKafkaJs) },
  pythonWriter(kafkaPython, 'kafka-python'),
  pythonWriter(debianKafkaPython, 'kafka-python'),
  {
    name: 'franz-go',
    install: buildGoWriter,
    write: oneByOne(async ({ bootstrap, topic }, attempt) =>
      runProgram(await buildGoWriter(), [bootstrap, topic, ...argumentsOf(attempt)]),
    ),
  },
];
