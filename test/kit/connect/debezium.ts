import { join } from 'node:path';
import type { Settings } from '../clusters/system.ts';
import { mavenJars } from '../installation.ts';
import { installPostgres } from '../postgres/postgres.ts';
import { connectJars } from './connect-workers.ts';

const VERSION = '3.7.1.Final';

/** The table that Debezium's event router expects by default. */
export const CREATE_OUTBOX = `create table outbox (
  id uuid primary key default gen_random_uuid(), aggregatetype text not null, aggregateid text, type text, payload jsonb)`;

/** Installs Debezium, Kafka Connect and PostgreSQL, and resolves to Debezium's version. */
export async function installDebezium(): Promise<string> {
  await Promise.all([installPostgres(), connectJars().then(debeziumJars)]);
  return VERSION;
}

export function debeziumJars(): Promise<string> {
  return mavenJars(`debezium-postgres-${VERSION}`, join(import.meta.dirname, 'debezium-pom.xml'));
}

/** An exactly-once connector. `name` is its topic prefix, and part of the names of its slot and its publication. */
export function debeziumConfig(url: string, name: string, tables: readonly string[]): Settings {
  const { hostname, port, username, pathname } = new URL(url);
  return {
    'connector.class': 'io.debezium.connector.postgresql.PostgresConnector',
    'database.hostname': hostname,
    'database.port': port,
    'database.user': username,
    'database.dbname': pathname.slice(1),
    'plugin.name': 'pgoutput',
    'slot.name': `debezium_${name}`,
    'publication.name': `debezium_${name}`,
    'table.include.list': tables.join(),
    'topic.prefix': name,
    'exactly.once.support': 'required',
  };
}

/** Passes the changes of the table `outbox` through the event router. */
export const EVENT_ROUTER: Settings = {
  transforms: 'outbox',
  'transforms.outbox.type': 'io.debezium.transforms.outbox.EventRouter',
  'transforms.outbox.predicate': 'outbox',
  predicates: 'outbox',
  'predicates.outbox.type': 'org.apache.kafka.connect.transforms.predicates.TopicNameMatches',
  'predicates.outbox.pattern': '.*[.]public[.]outbox',
};
