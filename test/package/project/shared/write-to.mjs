import { connect } from 'moldau';

/** Each test file uses its own topic, so that it does not see the records of the others. */
export async function writeTo(topic) {
  const client = await connect({ bootstrap: process.env.MOLDAU });
  await client.admin.createTopic({ name: topic });
  const { offset } = await client.producer().send({ topic, value: 'tea' });
  await client.close();
  return offset;
}
