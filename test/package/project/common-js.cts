import { connect } from 'moldau';
import { postgresSource } from 'moldau/connectors';
import { schemaRegistry } from 'moldau/schemas';

export const client = connect({ bootstrap: '127.0.0.1:9092' });
export const names = schemaRegistry({ url: 'http://127.0.0.1:8081' }).avro<string>('string');
export const source = postgresSource({ connection: 'postgres://db/shop', tables: { 'public.orders': 'orders' } });
