/** Names and error texts of CEL that its callers need before `cel.lazy.ts` is loaded. */

/** Declaring this name allows `cel.bind(variable, value, body)`. Only device selectors have it, and they are never evaluated. */
export const BIND = 'cel.bind';
/** The start of every error of the compiler. */
export const COMPILATION_FAILED = 'compilation failed: ';
export const NO_OVERLOAD = 'no such overload';
export const COST_EXCEEDED = 'operation cancelled: actual cost limit exceeded';

/** What all rules of one object, or all validations of one policy binding, may cost together. */
export const COST_BUDGET = 10_000_000;
export const OUT_OF_BUDGET =
  'validation failed due to running out of cost budget, no further validation rules will be run';
