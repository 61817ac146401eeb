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
