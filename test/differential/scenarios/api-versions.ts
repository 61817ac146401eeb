import type { RequestInputOf } from '@moldau/kafka-protocol';
import { type RequestBuilder, scenario } from '../scenario.ts';

function client(clientSoftwareName: string, clientSoftwareVersion = '1.0'): RequestBuilder<'apiVersions'> {
  return () => ({ clientSoftwareName, clientSoftwareVersion });
}

function meant(more: Partial<RequestInputOf<'apiVersions'>>): RequestBuilder<'apiVersions'> {
  return () => ({ clientSoftwareName: 'client', clientSoftwareVersion: '1.0', ...more });
}

export const apiVersions = scenario('apiVersions', {
  'a client': client('client'),
  'a client with dots and dashes': client('apache-kafka.java', '4.4.0-rc.1'),
  'one letter': client('a', '1'),
  'an empty name': client(''),
  'an empty version': client('client', ''),
  'a space in the name': client('a client'),
  'a space in the version': client('client', '1 0'),
  'a name that begins with a dash': client('-client'),
  'a name that ends with a dash': client('client-'),
  'a name that begins with a dot': client('.client'),
  'a version that ends with a dot': client('client', '1.'),
  'an underscore': client('a_client'),
  'a slash': client('a/client'),
  'letters beyond ASCII': client('clïent'),
  'a name of 300 letters': client('c'.repeat(300)),
  'a colon in the version': client('client', '1:0'),
  'a plus in the version': client('client', '1.0+2'),
  'another cluster': meant({ clusterId: 'another', nodeId: 1 }),
  'another node': meant({ nodeId: 77 }),
  'another cluster, no node': meant({ clusterId: 'another' }),
  'this node, no cluster': meant({ nodeId: 1 }),
});
