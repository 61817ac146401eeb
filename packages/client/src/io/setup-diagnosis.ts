import type { Socket } from 'node:net';
import { invalidConfig, isLoopback, MoldauError, splitAddress } from '@moldau/core';
import type { SetupFailure } from '@moldau/rpc/grpc';
import { outageHints } from '../outage-hints.ts';

export interface SetupDiagnosisOptions {
  readonly bootstrap: readonly string[];
  readonly dial: (address: string) => Socket;
  readonly secure: ((socket: Socket, address: string) => Promise<Socket>) | undefined;
  /** Whether the client presents a certificate in its TLS handshakes. */
  readonly hasCertificate: boolean;
  /** Called once if the bootstrap servers are on this machine, and are not running. */
  readonly stalled?: ((message: string) => void) | undefined;
  /** Called for a failure that a retry cannot fix. */
  readonly failed: (error: MoldauError) => void;
}

const CERTIFICATE_HINT =
  "the broker may not trust the client certificate: check ssl.keystore.location against the broker's truststore, and see the broker's log";
const UNAVAILABLE_HINT = outageHints({}).unavailable;
const NOT_RUNNING_HINT =
  'start the cluster, for example with moldau up; if it is running, check the port, and list several brokers';
/** A cluster that is started together with its client has this long to listen before the client warns. */
const START_GRACE_MS = 3000;
const PROBE_TIMEOUT_MS = 5000;
/** How long the other bootstrap servers have to respond over gRPC once one is known to speak only Kafka's protocol. */
const KAFKA_GRACE_MS = 1500;
const CORRELATION_ID = '6d6f6c64';
/** A complete Kafka ApiVersions request of version 0, with the client id `moldau`. */
const API_VERSIONS = Buffer.from(`0000001000120000${CORRELATION_ID}00066d6f6c646175`, 'hex');
/** The HTTP/2 connection preface and an empty SETTINGS frame. */
const HTTP2_PREFACE = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0', 'latin1');

const kafkaOnlyErrors = new WeakSet<object>();

/** Whether `connect` has failed because the server speaks Kafka's protocol but not gRPC. */
export function isKafkaOnly(error: unknown): boolean {
  return kafkaOnlyErrors.has(error as object);
}

/** Finds out why the first connection of a client fails. */
export class SetupDiagnosis {
  readonly #options: SetupDiagnosisOptions;
  readonly #failures = new Map<string, SetupFailure>();
  readonly #probed = new Set<string>();
  /** The addresses whose servers the probes have shown to be unusable over gRPC. */
  readonly #identified = new Set<string>();
  readonly #sockets = new Set<Socket>();
  /** What the probes have found out about the first server that is not Moldau. Apache Kafka takes precedence. */
  #foreign: MoldauError | undefined;
  readonly #stallTimer: NodeJS.Timeout;
  #graceTimer: NodeJS.Timeout | undefined;
  #isClosed = false;

  constructor(options: SetupDiagnosisOptions) {
    this.#options = options;
    const warning = `connect keeps retrying, because nothing listens at ${options.bootstrap.join(', ')}; ${NOT_RUNNING_HINT}`;
    this.#stallTimer = setTimeout(() => {
      if (this.#isLocalClusterDown()) options.stalled?.(warning);
    }, START_GRACE_MS).unref();
  }

  readonly setupFailed = (failure: SetupFailure): void => {
    if (this.#isClosed) return;
    const { address } = failure;
    this.#failures.set(address, failure);
    this.#conclude();
    const hasTlsFailed = failure.step === 'security' && failure.timeoutMs === undefined;
    if (!(hasTlsFailed || isClosedByServer(failure)) || this.#probed.has(address)) return;
    this.#probed.add(address);
    void (hasTlsFailed ? this.#identifyPlaintext(address) : this.#identify(address)).then((foreign) => {
      // The server may be Apache Kafka behind a proxy that accepts connections while the broker is starting.
      if (foreign === undefined) this.#probed.delete(address);
      if (foreign === undefined || this.#isClosed || isKafkaOnly(this.#foreign)) return;
      this.#foreign = foreign;
      this.#identified.add(address);
      if (isKafkaOnly(foreign)) this.#graceTimer = setTimeout(() => this.#options.failed(foreign), KAFKA_GRACE_MS);
      this.#conclude();
    });
  };

  /**
   * Gives BROKER_NOT_AVAILABLE a more specific hint if the connections failed in DNS, on loopback, or right after the
   * TLS handshake.
   */
  explain(error: unknown): unknown {
    const isUnavailable = error instanceof MoldauError && error.error === 'BROKER_NOT_AVAILABLE';
    if (!isUnavailable) return error;
    if (this.#foreign !== undefined) return this.#foreign;
    const failures = [...this.#failures.values()];
    const { what, detail } = error.parts();
    if (this.#isLocalClusterDown()) return new MoldauError(error.error, what, { detail, hint: NOT_RUNNING_HINT });
    const closed = this.#options.secure && failures.find(isClosedByServer);
    // The broker may have rejected the client certificate, but one that has not joined its cluster behaves the same.
    if (closed)
      return new MoldauError(error.error, what, {
        detail: `${closed.address} closed the connection after the TLS handshake`,
        hint: this.#options.hasCertificate ? `${CERTIFICATE_HINT}. Otherwise, ${UNAVAILABLE_HINT}` : UNAVAILABLE_HINT,
      });
    if (failures.length === 0 || failures.some(({ step }) => step !== 'dns')) return error;
    return new MoldauError(error.error, what, { detail, hint: 'check the host name and the name servers' });
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#stallTimer);
    clearTimeout(this.#graceTimer);
    for (const socket of this.#sockets) socket.destroy();
  }

  #isLocalClusterDown(): boolean {
    return this.#options.bootstrap.every((address) => {
      const failure = this.#failures.get(address);
      return failure?.step === 'tcp' && failure.timeoutMs === undefined && isLoopback(splitAddress(address).host);
    });
  }

  /** Reports a foreign server when every bootstrap address has failed, because another may lead to a Moldau broker. */
  #conclude(): void {
    const { bootstrap, failed } = this.#options;
    if (this.#foreign === undefined || !bootstrap.every((address) => this.#failures.has(address))) return;
    if (isKafkaOnly(this.#foreign) || bootstrap.every((address) => this.#identified.has(address)))
      failed(this.#foreign);
  }

  /**
   * Returns the error for a server that is not Moldau, or undefined if it may be. It probes twice, because a Moldau broker
   * serves both protocols, but may close a connection while it starts or is at a connection limit.
   */
  async #identify(address: string): Promise<MoldauError | undefined> {
    for (let round = 0; round < 2; round++) {
      const response = await this.#exchange(address, API_VERSIONS);
      if (response?.toString('hex', 4, 8) !== CORRELATION_ID) return response && otherProtocol(address, response);
      if ((await this.#exchange(address, HTTP2_PREFACE))?.length !== 0) return undefined;
    }
    const error = new MoldauError('BROKER_NOT_AVAILABLE', address, {
      detail: "it speaks Kafka's protocol but not gRPC, so it is Apache Kafka, a compatible broker or a Kafka proxy",
      hint: "set protocol to 'auto' or 'kafka' for this cluster",
    });
    kafkaOnlyErrors.add(error);
    return error;
  }

  /** A broker without TLS ends a handshake just as one that is starting does. The probe contains nothing secret. */
  async #identifyPlaintext(address: string): Promise<MoldauError | undefined> {
    const response = await this.#exchange(address, API_VERSIONS, { isPlaintext: true });
    if (response?.toString('hex', 4, 8) !== CORRELATION_ID) return undefined;
    const hint = 'set security.protocol to PLAINTEXT or SASL_PLAINTEXT, or connect to a listener with TLS';
    return new MoldauError('BROKER_NOT_AVAILABLE', address, { detail: 'it does not use TLS', hint });
  }

  /**
   * Sends the request on a new connection, and returns the first bytes of the response. The result is empty if the
   * server closes the connection without responding, and undefined after any other failure.
   */
  async #exchange(address: string, request: Buffer, { isPlaintext = false } = {}): Promise<Buffer | undefined> {
    if (this.#isClosed) return undefined;
    const { dial, secure } = this.#options;
    const dialed = dial(address);
    this.#sockets.add(dialed);
    const timer = setTimeout(() => dialed.destroy(), PROBE_TIMEOUT_MS).unref();
    try {
      await new Promise((resolve, reject) => dialed.once('connect', resolve).once('close', reject));
      const socket = isPlaintext || secure === undefined ? dialed : await secure(dialed, address);
      return await new Promise((resolve) => {
        let received = Buffer.alloc(0);
        socket.on('data', (chunk: Buffer) => {
          received = Buffer.concat([received, chunk]);
          if (received.length >= 8) resolve(received);
        });
        socket.once('end', () => resolve(received));
        socket.once('error', ({ code }: NodeJS.ErrnoException) =>
          resolve(code === 'ECONNRESET' ? received : undefined),
        );
        socket.once('close', () => resolve(undefined));
        socket.write(request);
      });
    } catch {
      return undefined;
    } finally {
      clearTimeout(timer);
      dialed.destroy();
      this.#sockets.delete(dialed);
    }
  }
}

function otherProtocol(address: string, response: Buffer): MoldauError | undefined {
  const isTlsAlert = response[0] === 0x15 && response[1] === 0x03;
  if (isTlsAlert) return invalidConfig(`${address} requires TLS`, 'set security.protocol to SSL or SASL_SSL');
  if (!response.toString('latin1').startsWith('HTTP/1')) return undefined;
  const hint = "use a broker's client port, which is 9092 by default";
  return new MoldauError('BROKER_NOT_AVAILABLE', address, { detail: 'it is an HTTP server', hint });
}

function isClosedByServer({ step, timeoutMs }: SetupFailure): boolean {
  return step === 'http2' && timeoutMs === undefined;
}
