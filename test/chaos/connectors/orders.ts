import { setTimeout as sleep } from 'node:timers/promises';
import { type ConsumerRecord, json, text, topic } from '@moldau/client';
import { sendOutbox } from '@moldau/connectors';
import type pg from 'pg';
import type { Postgres } from '../../kit/postgres/postgres.ts';
import { until } from '../../kit/until.ts';

const CUSTOMERS = 20;
const ROLLBACK_EVERY = 10;
/** How long a transaction stays open after its event, at most. Events are thus not sent in commit order. */
const OPEN_MS = 40;

interface Order {
  readonly id: number;
  /** The number of the order among the committed ones of its customer. */
  readonly version: number;
}

const orders = topic('orders', { key: text, value: json<Order>() });

/** Stores orders with their outbox events, and checks the events. The table shows which interrupted commits happened. */
export class Orders {
  readonly counts = { committed: 0, rolledBack: 0, interrupted: 0, arrived: 0 };
  readonly #arrived = Array.from({ length: CUSTOMERS }, (): number[] => []);
  #pool!: pg.Pool;
  #transactions = 0;
  #ids = 0;

  async createTables(database: Postgres): Promise<void> {
    this.#pool = database.pool().on('connect', (client) => client.on('error', () => {})); // its query fails too
    await database.query(`create table orders (id int primary key, customer int, version int);
      create table customers as select generate_series(0, ${CUSTOMERS - 1}) id, 0 as version`);
  }

  /** Completes one transaction, and rolls every tenth back. An interrupted one is repeated with a new id. */
  async place(): Promise<void> {
    const commits = ++this.#transactions % ROLLBACK_EVERY !== 0;
    await until('an order is stored', () => this.#attempt(commits), undefined, 200);
    this.counts[commits ? 'committed' : 'rolledBack']++;
  }

  take({ key, value }: ConsumerRecord): void {
    const { id, version } = JSON.parse(String(value)) as Order;
    const count = this.#arrived[Number(String(key))]!.push(id);
    if (version !== count) throw new Error(`event ${count} of customer ${key} is ${value}`);
    this.counts.arrived++;
  }

  async compare(database: Postgres): Promise<void> {
    for (const [customer, ids] of this.#arrived.entries()) {
      const stored = await database.query(`select id from orders where customer = ${customer} order by version`);
      if (stored.join() !== ids.join())
        throw new Error(`the ${ids.length} events of customer ${customer} differ from the ${stored.length} orders`);
    }
  }

  async #attempt(commits: boolean): Promise<true> {
    const db = await this.#pool.connect();
    const [id, customer] = [++this.#ids, Math.floor(Math.random() * CUSTOMERS)];
    try {
      await db.query('begin');
      const { rows } = await db.query<Order>(
        `with next as (update customers set version = version + 1 where id = $2 returning version)
         insert into orders select $1, $2, version from next returning id, version`,
        [id, customer],
      );
      await sendOutbox(db, { topic: orders, key: String(customer), value: rows[0]! });
      await sleep(Math.random() * OPEN_MS);
      await db.query(commits ? 'commit' : 'rollback');
      db.release();
      return true;
    } catch (error) {
      this.counts.interrupted++;
      db.release(true);
      throw error;
    }
  }
}
