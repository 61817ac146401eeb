import { defaultConfiguration } from '@moldau/core';
import { silentLogger } from '@moldau/test-kit';
import { expect, test } from 'vitest';
import { PeerAccess } from './peer-access.ts';

test('a command cannot act as a secured single node whose peer port has no credentials, and says why', async () => {
  const configuration = defaultConfiguration({ listeners: ['SASL_PLAINTEXT://127.0.0.1:9092'] });
  await expect(PeerAccess.open(configuration, silentLogger)).rejects.toThrow(
    /accepts only the node itself; set security.inter.broker.protocol/,
  );
});
