/** Why a value does not meet a schema. Failures form a tree, from which each imitated program words its own messages. */

/** The failures of a value, or of one of its fields or items, against one schema. */
export interface Part {
  readonly kind: 'part';
  /** Undefined if the schema applies to the value itself, as in `allOf`. */
  readonly key: string | number | undefined;
  readonly schema: unknown;
  readonly value: unknown;
  readonly causes: readonly Failure[];
  /** For an item after a tuple: the length of the tuple. */
  readonly offset?: number;
}

export type Bound =
  | `${'min' | 'max'}${'Length' | 'Items' | 'Properties'}`
  | 'minimum'
  | 'maximum'
  | 'exclusiveMinimum'
  | 'exclusiveMaximum'
  | 'multipleOf';

export type Failure =
  | Part
  | { readonly kind: 'false' | 'not' }
  | { readonly kind: 'type'; readonly types: readonly string[] }
  | { readonly kind: 'enum' | 'const'; readonly choices: readonly unknown[] }
  | { readonly kind: 'bound'; readonly keyword: Bound; readonly actual: number; readonly limit: number }
  | { readonly kind: 'range'; readonly reason: string }
  | { readonly kind: 'pattern'; readonly pattern: string }
  | { readonly kind: 'format'; readonly format: string; readonly reason: string }
  | { readonly kind: 'required' | 'additionalProperties'; readonly names: readonly string[] }
  | { readonly kind: 'dependency'; readonly name: string; readonly names: readonly string[] }
  | { readonly kind: 'propertyName'; readonly name: string; readonly causes: readonly Failure[] }
  | { readonly kind: 'additionalItems'; readonly count: number }
  | { readonly kind: 'uniqueItems'; readonly first: number; readonly second: number }
  | {
      readonly kind: 'contains' | 'minContains' | 'maxContains';
      readonly limit: number;
      readonly matched: readonly number[];
      readonly parts: readonly Part[];
    }
  | {
      readonly kind: 'allOf' | 'anyOf' | 'oneOf';
      /** The indexes of the schemas that accept the value. */
      readonly matched: readonly number[];
      readonly parts: readonly Part[];
    }
  | { readonly kind: 'reference'; readonly causes: readonly Failure[] }
  | { readonly kind: 'cycle'; readonly again: Scope; readonly first: Scope };

/** A schema that is being applied, and the chain of schemas that led to it. */
export interface Scope {
  readonly schema: unknown;
  readonly parent: Scope | undefined;
  /** The keyword of the reference that led here. */
  readonly reference?: string;
  /** The parent applies to the same value. */
  readonly isInPlace: boolean;
}
