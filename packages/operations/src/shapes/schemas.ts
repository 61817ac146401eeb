/** One version of a subject in the schema registry. */
export interface SubjectSchema {
  readonly subject: string;
  /** All versions of the subject that are not deleted, oldest first. */
  readonly versions: readonly number[];
  readonly version: number;
  readonly id: number;
  /** `AVRO`, `JSON` or `PROTOBUF`. */
  readonly schemaType: string;
  readonly schema: string;
  readonly references: readonly { readonly name: string; readonly subject: string; readonly version: number }[];
}

/** `GET topics/NAME/schemas?key=VERSION&value=VERSION`: the subjects `NAME-key` and `NAME-value`, if they exist. */
export type TopicSchemas = Readonly<Record<'key' | 'value', SubjectSchema | null>>;

export interface SubjectRow {
  readonly subject: string;
  /** The topic whose ACLs apply to the subject. It need not exist. */
  readonly topic: string;
  readonly hasTopic: boolean;
}

/** `GET subjects` */
export interface SubjectList {
  readonly subjects: readonly SubjectRow[];
  /** Whether the registry is that of `schema.registry.url`, which the console never changes. */
  readonly external: boolean;
}

export interface SubjectVersion extends SubjectSchema {
  /** Null if the registry does not reveal it. */
  readonly compatibility: { readonly level: string; readonly inherited: boolean } | null;
}

/** `GET subjects/NAME?version=VERSION` */
export interface DescribedSubject extends SubjectVersion, SubjectRow {
  /** The changes that the user may make. */
  readonly allowed: readonly ('alterConfigs' | 'delete')[];
  /** This node's `schema.registry.listener`, or null if it does not serve the registry. */
  readonly listener: string | null;
}
