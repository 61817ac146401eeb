import type { Configuration, commonTlsSettings } from '@moldau/core';

export type TlsSettingName = keyof typeof commonTlsSettings;

/** The `ssl.*` settings of one listener or one client. */
export interface TlsSource {
  value<Name extends TlsSettingName>(name: Name): Configuration[Name];
  /** The name under which the user gave the setting, for messages. */
  nameOf(name: TlsSettingName): string;
}
