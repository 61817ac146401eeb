// The format of an API report: the structure of every type that a program can reach from the entry points.

export interface ApiReport {
  readonly entryPoints: Record<string, Record<string, ApiExport>>;
  /** The targets of `{ named }`. Their names only label messages, so a type that is not exported may be renamed. */
  readonly types: Record<string, ApiType>;
}

/** A class is both a value and a type, unless it is exported with `export type`. */
export interface ApiExport {
  readonly value?: ApiType;
  readonly type?: ApiType;
}

/** A string is a primitive, a literal, a branded primitive, or an external type without type arguments. */
export type ApiType =
  | string
  | { readonly named: string }
  | { readonly union: readonly ApiType[] }
  | { readonly typeParameter: ApiType }
  | ExternalType
  | ObjectType;

/** A generic type that is not Moldau's, such as `Promise`, `ReadonlyArray` or a tuple. */
export interface ExternalType {
  readonly external: string;
  readonly of: readonly ApiType[];
}

export interface ObjectType {
  /** A key includes the modifiers, as in `readonly timeoutMs?`. An index signature has a key such as `[string]`. */
  readonly members?: Record<string, ApiType>;
  readonly calls?: readonly ApiSignature[];
  readonly constructors?: readonly ApiSignature[];
  /** The external base class, whose members are not listed. */
  readonly extends?: ApiType;
}

export interface ApiSignature {
  /** The parameters in order, with keys such as `topic`, `options?` and `...rest`. */
  readonly takes: Record<string, ApiType>;
  readonly returns: ApiType;
}
