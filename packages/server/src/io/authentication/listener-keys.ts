import type { X509Certificate } from 'node:crypto';
import { stat } from 'node:fs/promises';
import { dirname, resolve } from 'node:path';
import { type Configuration, listenerKey, listenerRow, listenerSetting, listenerSettingName } from '@moldau/core';
import { distinguishedName, type TlsContext, TlsFault, type TlsSource, tlsContext } from '@moldau/security/tls';
import type { DynamicSetting } from '../../settings-check.ts';

const locations = ['ssl.keystore.location', 'ssl.keystore.key.location', 'ssl.truststore.location'] as const;
const types = ['ssl.keystore.type', 'ssl.truststore.type'] as const;

/** Combines the truststore settings of `dynamic` with the keystore settings of `others`. */
export function withTruststoreOf(dynamic: DynamicSetting, others: Readonly<Record<string, string>>): DynamicSetting {
  return (name) => (name.includes('.ssl.truststore.') ? dynamic(name) : others[name]);
}

/** The keystore and truststore of one listener. They can be reloaded while the node runs. */
export class ListenerKeys {
  context: TlsContext;
  /** The dynamic settings from which `context` was loaded. */
  applied: Readonly<Record<string, string>> = {};
  readonly #configuration: Configuration;
  readonly #listener: string;
  /** A fingerprint of the settings and files at the last call of `haveChanged`. */
  #fingerprint: string | undefined;

  /**
   * Loads the stores that `dynamic` names. The configured keystore replaces one that cannot be used. The configured
   * truststore never does, because it may contain an authority that was dropped (W12). Throws a TlsFault.
   */
  constructor(configuration: Configuration, listener: string, dynamic: DynamicSetting) {
    this.#configuration = configuration;
    this.#listener = listener;
    this.context = this.#resume(dynamic) ?? this.#withConfiguredKeystore(dynamic);
    if (this.context.keystore === undefined)
      throw new TlsFault(
        `listener ${listener} uses TLS but has no certificate`,
        'set ssl.keystore.location to a PEM or PKCS12 file',
      );
  }

  get certificate(): X509Certificate {
    return this.context.keystore!.chain[0];
  }

  /**
   * Whether a file or a setting has changed since the last call. The first call returns true. Follows symbolic links.
   */
  async haveChanged(dynamic: DynamicSetting): Promise<boolean> {
    const source = this.#source(dynamic);
    const files = locations.map(async (name) => {
      const path = source.value(name);
      const status = path === null ? undefined : await stat(path).catch(() => undefined);
      return [path, status?.ino, status?.size, status?.ctimeMs];
    });
    const before = this.#fingerprint;
    const fingerprint = JSON.stringify([await Promise.all(files), types.map(source.value)]);
    this.#fingerprint = fingerprint;
    return fingerprint !== before;
  }

  /**
   * Returns whether the keys have changed. If the new ones cannot be used, throws a TlsFault and keeps the old ones.
   */
  reload(dynamic: DynamicSetting): boolean {
    const next = this.replacement(dynamic);
    this.context = next ?? this.context;
    this.applied = this.#settingsIn(dynamic);
    return next !== undefined;
  }

  /** Returns the keys that `reload` would switch to, or undefined if they are unchanged. Throws as `reload` does. */
  replacement(dynamic: DynamicSetting): TlsContext | undefined {
    const next = this.#load(dynamic);
    if (JSON.stringify(next.options) === JSON.stringify(this.context.options)) return undefined;
    this.#checkReplacement(next.keystore!.chain[0]);
    return next;
  }

  /** Whether a dynamic setting belongs to this listener. */
  uses(key: string): boolean {
    return key.startsWith(listenerKey(this.#listener, ''));
  }

  /** A fault is reported by the first reload after the start. */
  #resume(dynamic: DynamicSetting): TlsContext | undefined {
    const settings = this.#settingsIn(dynamic);
    if (Object.keys(settings).length === 0) return undefined;
    try {
      const context = this.#load(dynamic);
      if (context.keystore === undefined || context.keystore.chain[0].validToDate < new Date()) return undefined;
      this.applied = settings;
      return context;
    } catch (error) {
      if (error instanceof TlsFault) return undefined;
      throw error;
    }
  }

  #withConfiguredKeystore(dynamic: DynamicSetting): TlsContext {
    const trust = withTruststoreOf(dynamic, {});
    this.applied = this.#settingsIn(trust);
    try {
      return this.#load(trust);
    } catch (error) {
      if (!(error instanceof TlsFault) || Object.keys(this.applied).length === 0) throw error;
      throw new TlsFault(
        `listener ${this.#listener} was switched to other stores, and cannot load them: ${error.what}`,
        `restore the file, or remove tls-stores.json from the data directory to start with the configured stores`,
      );
    }
  }

  #settingsIn(dynamic: DynamicSetting): Record<string, string> {
    const keys = [...locations, ...types].map((name) => listenerKey(this.#listener, name));
    return Object.fromEntries(keys.flatMap((key) => (dynamic(key) ? [[key, dynamic(key)!]] : [])));
  }

  #load(dynamic: DynamicSetting): TlsContext {
    const source = this.#source(dynamic);
    for (const name of locations) {
      const [path, first] = [source.value(name), listenerSetting(this.#configuration, name, this.#listener)];
      // A new path must stay in the original directory. Otherwise a principal that may alter settings could make the
      // node read any file on its machine.
      if (path !== first && (first === null || dirname(resolve(path!)) !== dirname(resolve(first))))
        throw new TlsFault(
          `${source.nameOf(name)}=${path} is outside the directory that was configured when the node started`,
          'move the file into that directory',
        );
    }
    return tlsContext(source);
  }

  /** Rejects a certificate that would lock out the nodes and clients that rely on the current one. */
  #checkReplacement(next: X509Certificate): void {
    const [before, subject] = [this.certificate, next].map(({ raw }) => distinguishedName(raw));
    if (subject !== before && !this.#configuration['ssl.allow.dn.changes'])
      throw new TlsFault(
        `the new certificate is for ${subject}, not ${before} like the current one`,
        'restart, or start with ssl.allow.dn.changes=true',
      );
    const names = ({ subjectAltName }: X509Certificate) => subjectAltName?.split(', ') ?? [];
    const lost = names(this.certificate).filter((name) => !names(next).includes(name));
    if (lost.length > 0 && !this.#configuration['ssl.allow.san.changes'])
      throw new TlsFault(
        `the new certificate lacks ${lost.join(', ')}, which the current one has as subject alternative names`,
        'restart, or start with ssl.allow.san.changes=true',
      );
    if (next.validToDate < new Date() && !next.raw.equals(this.certificate.raw))
      throw new TlsFault(`the new certificate expired on ${next.validTo}`, 'renew the certificate');
  }

  #source(dynamic: DynamicSetting): TlsSource {
    const now = (name: string) => {
      const key = listenerKey(this.#listener, name);
      return (listenerRow(key)?.reloads && dynamic(key)) || undefined;
    };
    return {
      value: (name) => (now(name) as never) ?? listenerSetting(this.#configuration, name, this.#listener),
      nameOf: (name) =>
        now(name) ? listenerKey(this.#listener, name) : listenerSettingName(this.#configuration, name, this.#listener),
    };
  }
}
