import { type ChildProcess, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { copyFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { Agent } from 'node:https';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '../../../packages/testing/src/free-ports.ts';
import type { Issued } from '../certificates.ts';
import { condaPrograms } from '../conda-programs.ts';
import { until } from '../until.ts';
import { BUCKET, KEYS } from './s3-settings.ts';

export interface S3Server extends AsyncDisposable {
  readonly endpoint: string;
  /** Starts the process again, with the same objects. */
  start(): Promise<void>;
  stop(): Promise<void>;
  /** Freezes or continues the process. */
  signal(name: 'SIGSTOP' | 'SIGCONT'): void;
  /** Calls a method of the AWS SDK on the bucket, without any proxy. */
  call(method: string, input?: object): Promise<Record<string, unknown>>;
}

interface Launch {
  readonly words: readonly string[];
  readonly env?: NodeJS.ProcessEnv;
}

interface S3Program {
  readonly condaPackage: string;
  readonly program: string;
  /** The file with the CA of a server that uses TLS. */
  readonly authority?: string;
  /** The first port is that of the S3 API. */
  launch(directory: string, ports: readonly number[]): Launch | Promise<Launch>;
}

const PORTS = 8;
const SEAWEED_PORTS = ['s3', 'master', 'volume', 'filer'].flatMap((part) => [`${part}.port`, `${part}.port.grpc`]);

export const s3Programs: Readonly<Record<'MinIO' | 'SeaweedFS', S3Program>> = {
  MinIO: {
    condaPackage: 'minio-server=2025.01.20.14.49.07',
    program: 'minio',
    launch: (directory, [api, console]) => ({
      words: [
        'server',
        join(directory, 'data'),
        `--address=127.0.0.1:${api}`,
        `--console-address=127.0.0.1:${console}`,
      ],
      env: {
        MINIO_ROOT_USER: KEYS.accessKeyId,
        MINIO_ROOT_PASSWORD: KEYS.secretAccessKey,
        MINIO_UPDATE: 'off',
        MINIO_BROWSER: 'off',
      },
    }),
  },
  SeaweedFS: {
    condaPackage: 'seaweedfs=4.18',
    program: 'weed',
    async launch(directory, ports) {
      const credentials = [{ accessKey: KEYS.accessKeyId, secretKey: KEYS.secretAccessKey }];
      const config = join(directory, 's3.json');
      await writeFile(config, JSON.stringify({ identities: [{ name: 'test', credentials, actions: ['Admin'] }] }));
      const listeners = SEAWEED_PORTS.map((name, index) => `-${name}=${ports[index]}`);
      const sockets = ['filer', 's3'].map((part) => `-${part}.localSocket=${join(directory, part)}.sock`);
      const flags = '-s3 -ip=127.0.0.1 -s3.port.iceberg=0 -master.telemetry=false -master.peers=none -volume.max=50';
      return {
        words: ['server', `-dir=${directory}`, `-s3.config=${config}`, ...flags.split(' '), ...listeners, ...sockets],
      };
    },
  },
};

/** MinIO with TLS, and with its built-in KMS, which has one key. */
export function securedMinio(authority: string, { key, certificate }: Issued, kmsKey: string): S3Program {
  return {
    ...s3Programs.MinIO,
    authority,
    async launch(directory, ports) {
      const { words, env } = await s3Programs.MinIO.launch(directory, ports);
      await copyFile(key, join(directory, 'private.key'));
      await copyFile(certificate, join(directory, 'public.crt'));
      const MINIO_KMS_SECRET_KEY = `${kmsKey}:${randomBytes(32).toString('base64')}`;
      return { words: [...words, `--certs-dir=${directory}`], env: { ...env, MINIO_KMS_SECRET_KEY } };
    },
  };
}

/** Starts a server with one empty bucket on loopback. Throws Skipped if it cannot be installed. */
export async function startS3Server({ condaPackage, program, authority, launch }: S3Program): Promise<S3Server> {
  const folder = await condaPrograms(condaPackage);
  const directory = await mkdtemp(join(tmpdir(), 'moldau-s3-'));
  const ports = await freePorts(PORTS);
  const { words, env } = await launch(directory, ports);
  let child: ChildProcess | undefined;
  const server: S3Server = {
    endpoint: `${authority === undefined ? 'http' : 'https'}://127.0.0.1:${ports[0]}`,
    call: (method, input) => callS3(server.endpoint, authority, method, input),
    signal: (name) => void child!.kill(name),
    async start() {
      child = spawn(join(folder, program), words, {
        cwd: directory,
        env: { HOME: directory, ...env },
        stdio: 'ignore',
      });
      await until(`${program} has a bucket`, () => createBucket(server), 180_000, 500);
    },
    async stop() {
      if (child?.exitCode === null && child.signalCode === null && child.kill('SIGKILL')) await once(child, 'exit');
    },
    async [Symbol.asyncDispose]() {
      process.off('exit', server.stop);
      await server.stop();
      await rm(directory, { recursive: true, force: true });
    },
  };
  process.once('exit', server.stop);
  await server.start().catch(async (error) => {
    await server[Symbol.asyncDispose]();
    throw error;
  });
  return server;
}

/** Also writes an object, because SeaweedFS accepts requests before it has a volume. */
async function createBucket(server: S3Server): Promise<true> {
  await server.call('createBucket').catch((error: Error) => {
    if (!error.name.startsWith('BucketAlready')) throw error;
  });
  await server.call('putObject', { Key: 'ready', Body: 'ready' });
  return true;
}

async function callS3(
  endpoint: string,
  authority: string | undefined,
  method: string,
  input: object = {},
): Promise<Record<string, unknown>> {
  const { S3 } = createRequire(new URL('../../../packages/server/package.json', import.meta.url))('@aws-sdk/client-s3');
  const client = new S3({
    endpoint,
    region: 'us-east-1',
    forcePathStyle: true,
    credentials: { ...KEYS },
    maxAttempts: 1,
    ...(authority && { requestHandler: { httpsAgent: new Agent({ ca: await readFile(authority) }) } }),
  });
  try {
    return await client[method]({ Bucket: BUCKET, ...input });
  } finally {
    client.destroy();
  }
}
