import { SCHEMAS_TOPIC } from '@moldau/core';
import type { TopicSchemas } from '@moldau/operations';
import { topicNamed } from '../cache/visible-cluster.ts';
import type { ConsoleNode } from '../console-node.ts';
import type { SchemaReader } from '../worker-tasks.ts';
import { optional, readQuery, whole } from './read-json.ts';
import type { Route, UserContext } from './route.ts';

export const schemasRoute: Route = {
  method: 'GET',
  path: 'topics/:topic/schemas',
  needs: ['describe', 'topic'],
  async handle({ node, user, params, query, signal }): Promise<TopicSchemas> {
    const topic = topicNamed(node, params.topic!).name;
    const versions = readQuery(query, { key: optional(whole(1)), value: optional(whole(1)) });
    if (!hasRegistry(node)) return { key: null, value: null };
    return await node.worker.run('schemas', { topic, ...versions }, signal, schemaReaderOf({ node, user }));
  },
};

/** A node can read the built-in registry without serving it. */
export function hasRegistry({ configuration, image }: ConsoleNode): boolean {
  const isSet = configuration['schema.registry.url']?.reveal() || configuration['schema.registry.listener'];
  return Boolean(isSet) || image.topicNamed(SCHEMAS_TOPIC) !== undefined;
}

export function schemaReaderOf({ node, user }: Pick<UserContext, 'node' | 'user'>): SchemaReader | undefined {
  if (!hasRegistry(node)) return undefined;
  const { image } = node;
  const client = { identity: user.identity, remoteAddress: user.remoteAddress };
  // Any change of an ACL or a role advances the offset.
  const permissions = node.access.isOn ? `${image.endOffset} ${user.key}` : '';
  return { client, scope: `${image.topicNamed(SCHEMAS_TOPIC)?.id} ${permissions}` };
}
