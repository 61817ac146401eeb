import { defaultConfiguration, type NodeId } from '@moldau/core';
import { ClusterImage, type Mirror } from '@moldau/metadata';
import { messages } from '@moldau/rpc';
import { SeededRandom, VirtualTime } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { MirrorSources } from './mirror-sources.ts';
import { clientSecurity, splitSecurity } from './stored-security.ts';

const sasl = { mechanism: 'SCRAM-SHA-512', username: 'mover', password: 'open sesame' };
const tls = messages.client.MirrorTls.create({ certificateChain: 'chain', key: 'private', protocols: ['TLSv1.3'] });

function sourcesWith(file: { text?: string }, path: string | null = '/keys') {
  const time = new VirtualTime();
  return new MirrorSources({
    nodeId: 2 as NodeId,
    clock: time,
    timers: time,
    random: new SeededRandom(1),
    image: new ClusterImage(),
    configuration: defaultConfiguration({ 'mirror.secret.file': path }),
    files: { readFile: async () => (file.text === undefined ? undefined : Buffer.from(file.text)) },
    dial: () => expect.unreachable(),
  });
}

async function storedMirror(sources: MirrorSources): Promise<Mirror> {
  const { settings, secrets } = splitSecurity({ sasl, tls });
  const mirror = { name: 'old', bootstrapServers: ['kafka:9093'], settings } as unknown as Mirror;
  return { ...mirror, sealedSecrets: await sources.seal(mirror, secrets) };
}

test('the password and the key are stored only encrypted, and reach the client', async () => {
  const sources = sourcesWith({ text: 'k'.repeat(32) });
  const mirror = await storedMirror(sources);
  expect(JSON.stringify(mirror.settings) + mirror.sealedSecrets.toString('latin1')).not.toMatch(/sesame|private/);
  const client = clientSecurity(mirror, await sources.unseal(mirror));
  expect([client.sasl?.password.reveal(), client.tls?.key?.reveal()]).toEqual(['open sesame', 'private']);
  expect(client.tls).toMatchObject({ checksHost: true, protocols: ['TLSv1.3'], trustedCertificates: undefined });
});

test('the secrets cannot be used with another name, address or protocol', async () => {
  const sources = sourcesWith({ text: 'k'.repeat(32) });
  const mirror = await storedMirror(sources);
  const settings = mirror.settings.with(0, { name: 'security.protocol', value: 'SASL_PLAINTEXT' });
  for (const change of [{ name: 'new' }, { bootstrapServers: ['other:9093'] }, { settings }])
    await expect(sources.unseal({ ...mirror, ...change })).rejects.toThrow(
      'no key in the mirror.secret.file of broker 2',
    );
});

test('a missing or invalid key file is named, and a repaired one works without a restart', async () => {
  await expect(storedMirror(sourcesWith({}, null))).rejects.toThrow('broker 2 has no mirror.secret.file');
  const file: { text?: string } = {};
  const sources = sourcesWith(file);
  await expect(storedMirror(sources)).rejects.toThrow('/keys: the file does not exist');
  file.text = 'short';
  await expect(storedMirror(sources)).rejects.toThrow('/keys: the key in line 1 has fewer than 32 characters');
  file.text = 'k'.repeat(32);
  await expect(storedMirror(sources)).resolves.toBeDefined();
});

test('a private key is not accepted where it would be stored in clear text', () => {
  const certificateChain = '-----BEGIN PRIVATE KEY-----';
  expect(() => splitSecurity({ tls: { ...tls, certificateChain } })).toThrow('includes a private key');
});

test('work that outlives its mirror gets no client, which nothing would close', async () => {
  await expect(sourcesWith({}).shared({ name: 'old' })).rejects.toThrow("mirror 'old' has been deleted");
});
