import { invalidCall, invalidConfig, MoldauError } from '../errors.ts';
import { nearestName } from './nearest-name.ts';

/** Maps option names of other Kafka libraries and of BullMQ to their equivalents here. */
const foreignOptions: Readonly<Record<string, string>> = {
  brokers: "bootstrap: '127.0.0.1:9092'",
  fromBeginning: "from: 'beginning'",
  numPartitions: 'partitions',
  configEntries: 'configs',
  eachMessage: 'handle',
  partitionsConsumedConcurrently: 'concurrency',
  connectionTimeout: 'timeoutMs',
  bootstrapBrokers: "bootstrap: '127.0.0.1:9092'",
  tz: 'timeZone',
  pattern: 'cron',
  repeat: 'cron',
  every: 'cron',
  delay: 'delayMs',
  jobId: 'id',
  data: 'record: { topic, value }',
};

const TLS_HINT =
  "for TLS write securityProtocol: 'SSL', or 'SASL_SSL' with SASL, and name a private CA in sslTruststoreLocation";
const LOG_HINT = 'pass a pino logger or console as the `logger` of connect(), and set the level on that logger';

/** Client options of other libraries that no single option replaces. */
const clientHints: ReadonlyMap<string, string> = new Map([
  ['ssl', TLS_HINT],
  ['tls', TLS_HINT],
  ['sasl', "write securityProtocol: 'SASL_SSL' or 'SASL_PLAINTEXT', with saslMechanism, username and password"],
  ['logger', LOG_HINT],
  ['logLevel', LOG_HINT],
  ['logCreator', LOG_HINT],
  ['retry', 'use retries, retryBackoffMs and retryBackoffMaxMs'],
]);

/**
 * Throws INVALID_CONFIG for an unknown option. `known` has a key for each valid option, so the compiler reports a
 * missing one. An option that is marked `'number'` must not be a string, as it is when it comes from `process.env`.
 * `prefix` precedes the name of such an option in the message.
 */
export function checkOptions<Options extends object>(
  options: Options,
  known: Readonly<Record<keyof NoInfer<Options>, true | 'number'>>,
  prefix = '',
): void {
  const names = Object.keys(known);
  checkAreOptions(options, `{ ${names.join(', ')} }`);
  for (const [option, value] of Object.entries(options)) {
    if (value !== undefined && !names.includes(option)) throw unknownOption(option, names, names);
    if (typeof value === 'string' && known[option as keyof Options] === 'number')
      throw invalidConfig(
        `${prefix}${option}=${JSON.stringify(value)} is a string`,
        'pass a number; Number() converts digits',
      );
  }
}

/** Throws INVALID_CONFIG unless `options` is a plain object. `form` shows the expected syntax. */
export function checkAreOptions(options: unknown, form: string): void {
  if (typeof options === 'object' && options !== null && !Array.isArray(options)) return;
  throw invalidConfig(`options must be an object, but got ${formOf(options)}`, `write ${form}`);
}

/**
 * Throws INVALID_REQUEST unless `given` is an iterable object. A string is rejected, because it would be read letter by
 * letter. `form` shows the expected syntax.
 */
export function checkIsList(given: unknown, form: string): void {
  if (typeof given === 'object' && given !== null && Symbol.iterator in given) return;
  throw invalidCall(`${formOf(given)} is not a list`, { hint: `write ${form}` });
}

/**
 * Creates the error for an unknown option. Its hint suggests the closest of `names`, or lists `all` if none is close.
 */
export function unknownOption(option: string, names: readonly string[], all: readonly string[] = []): MoldauError {
  const advice = names.includes('securityProtocol') ? clientHints.get(option) : undefined;
  if (advice !== undefined) return invalidConfig(`unknown option '${option}'`, advice);
  const other = Object.hasOwn(foreignOptions, option) ? foreignOptions[option] : undefined;
  const isHere = other !== undefined && names.includes(other.replace(/:.*/, ''));
  const suggestion = isHere ? other : nearestName(option, names);
  const hint =
    suggestion === undefined ? all.length > 0 && `the options are ${all.join(', ')}` : `did you mean ${suggestion}?`;
  return new MoldauError('INVALID_CONFIG', `unknown option '${option}'`, hint ? { hint } : {});
}

/** Describes a value for a message. It omits the values in an object, which may be long or secret. */
function formOf(given: unknown): string {
  if (Array.isArray(given)) return 'a list';
  if (typeof given === 'object' && given !== null) return `{ ${Object.keys(given).join(', ')} }`;
  return typeof given === 'string' ? `'${given}'` : String(given);
}
