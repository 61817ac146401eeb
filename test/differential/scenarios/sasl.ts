// The brokers of this run do not use SASL, so both requests are unexpected, whatever they contain.
import { scenario } from '../scenario.ts';

const mechanisms = [
  ...['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512', 'OAUTHBEARER', 'GSSAPI', 'SCRAM-SHA-1', 'SCRAM-SHA-256-PLUS'],
  ...['EXTERNAL', 'ANONYMOUS', 'AWS_MSK_IAM', 'plain', 'Scram-Sha-512', ' PLAIN', 'PLAIN ', 'PLAIN,GSSAPI', 'PLAIN\0'],
  ...['', 'PLÄIN', '*', 'P'.repeat(300)],
];

const tokens = [
  ...['\0alice\0secret', 'alice\0alice\0secret', 'admin\0alice\0secret', '\0alice\0', '\0\0', '\0alice\0secret\0more'],
  ...['n,,n=alice,r=abc', 'n,a=admin,n=alice,r=abc', 'n,,n=a=2Cb,r=abc', 'n,,n=alice,r=abc,tokenauth=true'],
  ...['p=tls-unique,,n=alice,r=abc', 'y,,n=alice,r=abc', 'c=biws,r=abcdef,p=AAAA'],
  ...[
    'n,,\x01auth=Bearer a.b.c\x01\x01',
    'n,a=alice,\x01auth=Bearer a.b.c\x01\x01',
    'n,,\x01auth=Basic YTpi\x01\x01',
    '\x01',
  ],
  ...['', 'ä', 't'.repeat(100_000)],
];

const named = (text: string) => (text.length > 100 ? `${text.length} letters` : JSON.stringify(text));

export const saslScenarios = [
  scenario(
    'saslHandshake',
    Object.fromEntries(mechanisms.map((mechanism) => [named(mechanism), () => ({ mechanism })])),
  ),
  scenario(
    'saslAuthenticate',
    Object.fromEntries(tokens.map((token) => [named(token), () => ({ authBytes: Buffer.from(token) })])),
  ),
];
