import type { ClusterLayout, PlanRequest, RecordPart, SubjectVersion, TopicSchemas } from '@moldau/operations';
import type { AccessSubject } from '@moldau/security';
import type { ScanResult, ScanTask } from './records/sift.ts';

/** Work whose duration depends on user input or record contents. It never runs on a node's event loop. */
export interface Tasks {
  readonly sift: { readonly input: ScanTask; readonly output: readonly ScanResult[] };
  readonly schemas: {
    /** `key` and `value` are versions. The default is the latest. */
    readonly input: { readonly topic: string; readonly key: number | undefined; readonly value: number | undefined };
    readonly output: TopicSchemas;
  };
  readonly subjects: { readonly input: object; readonly output: readonly string[] };
  readonly subject: {
    /** The default version is the latest. */
    readonly input: { readonly subject: string; readonly version: number | undefined };
    readonly output: SubjectVersion | null;
  };
  readonly encode: {
    readonly input: {
      readonly topic: string;
      /** The Protobuf message of the values. */
      readonly message: string | undefined;
      readonly texts: readonly {
        /** The line of the request. */
        readonly line: number;
        readonly part: RecordPart;
        /** JSON, or bytes in base64, which are only checked. */
        readonly text: string;
        /** Present only for bytes: the base64 of their header with a schema id, or null. */
        readonly header?: string | null;
      }[];
    };
    /** The bytes of each text in base64, or null if that part is sent unchanged. */
    readonly output: readonly (string | null)[];
  };
  readonly plan: {
    /**
     * `partitions` is the comma-separated JSON of each partition. Text is faster to transfer than thousands of objects.
     */
    readonly input: {
      readonly brokers: ClusterLayout['brokers'];
      readonly partitions: string;
      readonly tiering: ClusterLayout['tiering'];
      readonly request: PlanRequest;
    };
    /** `moves` has the JSON of each reassignment. */
    readonly output: { readonly moves: readonly string[]; readonly notes: readonly string[] };
  };
}

export type TaskName = keyof Tasks;

/** The time after which each kind of task is aborted. A `sift` task scans about one megabyte of records. */
export const TASK_MS: Readonly<Record<TaskName, number>> = {
  sift: 3000,
  schemas: 3000,
  subjects: 3000,
  subject: 3000,
  encode: 10_000,
  plan: 30_000,
};

/** The user as whom a task reads the built-in schema registry. */
export interface SchemaReader {
  readonly client: AccessSubject;
  /** Changes with anything that decides which schemas the user sees. The worker caches schemas per scope. */
  readonly scope: string;
}

export interface ConsoleWorker {
  /** Runs tasks one at a time. Rejects with an HttpError. The signal cancels a task that has not started. */
  run<Name extends TaskName>(
    name: Name,
    input: Tasks[Name]['input'],
    signal: AbortSignal,
    reader?: SchemaReader,
  ): Promise<Tasks[Name]['output']>;
}
