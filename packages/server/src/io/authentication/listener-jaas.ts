import { type Configuration, InvalidSecuritySetting, listenerSettingName, type Secret } from '@moldau/core';
import {
  expandModule,
  JaasError,
  type JaasLogins,
  type JaasModule,
  jaasLogins,
  PlaceholderError,
  readJaas,
} from '@moldau/security';
import { jaasSections, javaProperties } from '@moldau/security/jaas-file';

const FILE = 'java.security.auth.login.config';
const PACKAGE = 'org.apache.kafka.common.security';

const modules: Readonly<Record<string, string>> = {
  PLAIN: `${PACKAGE}.plain.PlainLoginModule`,
  'SCRAM-SHA-256': `${PACKAGE}.scram.ScramLoginModule`,
  'SCRAM-SHA-512': `${PACKAGE}.scram.ScramLoginModule`,
  OAUTHBEARER: `${PACKAGE}.oauthbearer.OAuthBearerLoginModule`,
};

/**
 * Returns the JAAS credentials for a mechanism on a listener: from the listener's `sasl.jaas.config`, or else from the
 * JAAS file. Returns undefined if there are none. Throws if the JAAS text is malformed or names a custom login module.
 */
export function listenerJaas(
  configuration: Configuration,
  listener: string,
  mechanism: string,
): JaasLogins | undefined {
  const name = listenerSettingName(configuration, 'sasl.jaas.config', listener, mechanism);
  const isOwn = name.includes(`.${mechanism.toLowerCase()}.sasl.jaas.config`);
  const text = isOwn ? (configuration[name as 'sasl.jaas.config'] as Secret | null) : null;
  const path = configuration[FILE];
  const origin = text === null ? `${FILE}=${path}` : name;
  const found = explainErrors(origin, () => (text === null ? sectionOf(path, listener) : readJaas(text.reveal())));
  const custom = found.find(({ className }) => !Object.values(modules).includes(className));
  if (custom !== undefined)
    throw new InvalidSecuritySetting(
      `${origin} names the class ${custom.className}, but Moldau cannot load Java classes`,
      `write ${modules[mechanism]} there`,
    );
  // As in Kafka, only the options of a module matter, so the setting for PLAIN may list its users in a
  // ScramLoginModule.
  const module =
    found.find(({ className }) => className === modules[mechanism]) ?? (text === null ? undefined : found[0]);
  // Kafka expands system properties in a file only. A placeholder in a setting is rejected when the settings are read.
  return (
    module && jaasLogins(text === null ? explainErrors(origin, () => expandModule(module, javaProperties())) : module)
  );
}

function sectionOf(path: string | null, listener: string): JaasModule[] {
  if (path === null) return [];
  const sections = jaasSections(path);
  return sections.get(`${listener.toLowerCase()}.KafkaServer`) ?? sections.get('KafkaServer') ?? [];
}

function explainErrors<Result>(origin: string, read: () => Result): Result {
  try {
    return read();
  } catch (error) {
    if (error instanceof PlaceholderError)
      throw new InvalidSecuritySetting(
        `${origin}: ${error.message}`,
        `write the value itself, or write \${NAME} and add -DNAME=value to KAFKA_OPTS`,
      );
    if (error instanceof JaasError)
      throw new InvalidSecuritySetting(`${origin}: ${error.message}`, 'write CLASS required name="value" …;');
    throw new InvalidSecuritySetting(
      `${origin} cannot be read (${(error as NodeJS.ErrnoException).code})`,
      'name a JAAS file',
    );
  }
}
