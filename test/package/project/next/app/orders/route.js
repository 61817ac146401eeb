import { connect } from '@moldau/client';

const CODECS = ['gzip', 'snappy', 'lz4', 'zstd'];

/** Produces one record with each codec, and responds with the values that a consumer has read. */
export async function POST() {
  const client = await connect({ bootstrap: process.env.BOOTSTRAP });
  await client.admin.createTopic({ name: 'next', partitions: 1 });
  for (const codec of CODECS)
    await client.producer({ compressionType: codec }).send({ topic: 'next', value: codec.repeat(1000) });
  const values = [];
  for await (const { value } of client.consumer({ topics: ['next'], from: 'beginning' }))
    if (values.push(String(value)) === CODECS.length) break;
  await client.close();
  return Response.json(values);
}
