export {
  type ClientListenerChoice,
  chooseClientListener,
  overriddenSettings,
  settingLabel,
} from './assigned-settings.ts';
export { checkAreOptions, checkIsList, checkOptions } from './check-options.ts';
export { bucketInEndpoint, type StoreLocation, storeLocation, unexpandedStoreUrl } from './check-remote-storage.ts';
export {
  type ClientConfiguration,
  clientConfiguration,
  defaultClientConfiguration,
  optionName,
} from './client-configuration.ts';
export { clientSettings } from './client-settings.ts';
export {
  type Configuration,
  defaultConfiguration,
  isChosen,
  isGiven,
  overrideConfiguration,
  resolveTopicConfiguration,
  type TopicConfiguration,
} from './configuration.ts';
export { subjectKey } from './distinguished-names.ts';
export { doubtAbout, doubtAboutDirectory } from './doubtful-value.ts';
export type { ClientOptions, ConsumerClientOptions, ProducerClientOptions } from './generated/client-options.ts';
export type { GivenSetting } from './given-setting.ts';
export { groupOwnSettings } from './group-own-settings.ts';
export { idleListenerRow, idleSettings, reasonUnsafeToIgnore } from './idle-settings.ts';
export { listenerKey, listenerRow, listenerSetting, listenerSettingName } from './listener-settings.ts';
export { nearestName } from './nearest-name.ts';
export { nodeSettings, nodeSettingTables } from './node-settings.ts';
export { formatSetting, type ParsedSetting, parseSetting, withExactKeywords } from './parse-setting.ts';
export {
  placeholderIn,
  placeholderInClientValue,
  placeholderInNewPassword,
  placeholderInText,
} from './placeholders.ts';
export { hasWildcard, isPrincipalList, principalProblem, strayCharacters } from './principal-names.ts';
export { PRINCIPAL_SETTINGS, principalRemarks, userNameDoubt } from './principal-settings.ts';
export { blameCommandLine } from './read-settings.ts';
export { namesWithoutEffect, reasonWithoutEffect } from './reason-without-effect.ts';
export {
  type ConfigurationSources,
  givenSettings,
  type Resolved,
  resolveClientConfiguration,
  resolveConfiguration,
} from './resolve-configuration.ts';
export { isPeerPortSecured } from './security-checks.ts';
export {
  hasSasl,
  hasTls,
  listenerProtocol,
  type SecurityProtocol,
  securityProtocolNamed,
} from './security-protocol.ts';
export { MINUTE, MiB, SECOND, type Setting, type Settings, type SettingValue, UNBOUNDED } from './setting.ts';
export { ownNameOf } from './setting-names.ts';
export { DEAD_LETTER_TOPIC_CONFIGS, SHARE_DELAY_MS_MAX } from './share-settings.ts';
export { STATIC_LISTS, staticLists } from './static-lists.ts';
export { jaasFileIn, systemProperties } from './system-properties.ts';
export { commonTlsSettings } from './tls-settings.ts';
export { TLS_VERSIONS, type TlsVersion, tlsVersionsOf } from './tls-versions.ts';
export { topicSettings } from './topic-settings.ts';
export { unknownSetting } from './unknown-setting.ts';
