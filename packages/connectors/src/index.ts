// The entry point `moldau/connectors`. Start with contract.ts, which defines a source and a sink. A runner joins a
// group, and run-member.ts starts a task for each assigned partition. A source's task commits records and their
// position in one transaction. A sink's task writes batches, and continues at the offset that the sink has reached.
// Arguments of both: connector-run.ts. Transactions, retries and shutdown are in processing/src/runtime/.
//
// source/              `runSource` and its topics: run-source.ts. Reading and committing: source-task.ts. Encoding and
//                      the limits of records: record-encoder.ts. Stored positions: positions.ts.
// sink/                `runSink`: run-sink.ts. Batches, retries, offsets and dead letters: sink-task.ts.
//                      Truncations and missed tombstones: check-position.ts. Their estimate on Kafka: tombstone-clock.ts.
//                      The sinks that need no `open` after a rejected batch: stateless-sinks.ts.
// postgres/            Table names, quoting, and which errors of PostgreSQL are temporary: sql.ts.
// postgres/source/     pgoutput.ts decodes the replication stream, and record-builder.ts turns changes into records,
//                      with their keys and values. `sendOutbox`: outbox.ts. The codec `change`: change.ts. Options:
//                      options.ts. Excluded and generated columns: columns.ts. The forms of `connection`, and its
//                      settings that `pg` ignores: connection-options.ts. Renamed enum values in keys: key-labels.ts.
//                      A schema's output without the omitted values: partial-row.ts, row-transforms.ts. Long texts:
//                      large-value.ts.
// postgres/source/io/  Checks of the server, the tables and the slot: catalog.ts. Creating the slot and the
//                      publication: set-up.ts. What a new slot waits for: slot-creation.ts. Existing rows: snapshot.ts.
//                      Reading and confirming the slot: change-stream.ts. The connection: connection.ts. Its client of
//                      `pg`: create-client.ts. The schemas that names resolve to: resolved-names.ts. Removing a source:
//                      drop-source.ts. Whether the snapshot has passed a key: key-order.ts. The columns that it selects:
//                      snapshot-rows.ts.
// postgres/sink/       Whether a record inserts, updates or deletes, and which columns it writes: rows.ts. The table's
//                      definition and the text of its statements: table.ts. Stored offsets: offsets.ts.
//                      Warnings about triggers, constraints and row-level security: table-checks.ts.
//                      A value's text form: cells.ts. The parts of arrays and composite types: value-types.ts.
// postgres/sink/io/    The sink: postgres-sink.ts. Lost connections: transactions.ts. Resets: reset-sink.ts.
//                      A schema that `pg` ignores: ignored-schema.ts.

export * from './internal.ts';
export * from './postgres/sink/index.ts';
export * from './postgres/source/index.ts';
export type { Queryable } from './postgres/sql.ts';
