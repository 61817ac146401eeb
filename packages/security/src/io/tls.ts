export { partsOf, readDer, Tag, writeDer, writeIdentifier } from '../certificates/der.ts';
export { distinguishedName, subjectIn } from '../certificates/distinguished-name.ts';
export { type PrincipalMapping, principalMapping } from '../certificates/principal-mapping.ts';
export { clientTls, clientTlsContext, clientTlsSettings } from './client-tls.ts';
export { HANDSHAKE_MS, releaseAlpnOption, startTls } from './start-tls.ts';
export { type TlsContext, tlsContext } from './tls-context.ts';
export { TlsFault } from './tls-fault.ts';
export type { TlsSettingName, TlsSource } from './tls-source.ts';
