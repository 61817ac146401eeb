import type { ClientOptions } from '@moldau/core';
import { expandModule, JaasError, jaasLogins, PlaceholderError } from '@moldau/security';
import { jaasSections, javaProperties } from '@moldau/security/jaas-file';
import { CommandFailure } from '../command-failure.ts';

/** The credentials in the `KafkaClient` section of a JAAS file, which Kafka's tools use when `sasl.jaas.config` is unset. */
export function jaasCredentials(location: string, given: ClientOptions): ClientOptions {
  const failure = (problem: string) =>
    new CommandFailure('rejected', `${location}, the JAAS file in KAFKA_OPTS, ${problem}`);
  const modules = kafkaClientSection(location, failure);
  const isPlain = ({ className }: (typeof modules)[number]) => className.endsWith('.PlainLoginModule');
  const module = modules.find((each) => isPlain(each) === (given.saslMechanism === 'PLAIN')) ?? modules[0];
  const own = module && jaasLogins(module).own;
  if (module === undefined || own === undefined)
    throw failure('has no KafkaClient section with username and password; add one, or set sasl.jaas.config');
  return {
    username: own.user,
    password: own.password.reveal(),
    ...(!given.saslMechanism && isPlain(module) && { saslMechanism: 'PLAIN' }),
  };
}

function kafkaClientSection(location: string, failure: (problem: string) => CommandFailure) {
  try {
    return (jaasSections(location).get('KafkaClient') ?? []).map((module) => expandModule(module, javaProperties()));
  } catch (error) {
    if (error instanceof JaasError || error instanceof PlaceholderError) throw failure(`is invalid: ${error.message}`);
    throw failure(`cannot be read (${(error as NodeJS.ErrnoException).code})`);
  }
}
