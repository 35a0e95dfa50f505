/**
 * Error messages and exit statuses of kubectl, as in cmdutil.CheckErr.
 * A command throws one of these errors; `runKubectl` prints it.
 * @source staging/src/k8s.io/kubectl/pkg/cmd/util/helpers.go
 */

import { objects, text } from '../../lib/fields.ts';
import type { JsonObject } from '../../lib/is-record.ts';

/** An error of the client, printed as `error: …`. */
export class KubectlError extends Error {
  readonly exitCode: number;
  constructor(message: string, exitCode = 1) {
    super(message);
    this.exitCode = exitCode;
  }
}

/** Printed without the prefix `error: `; may be empty. */
export class RawExit extends KubectlError {}

/** Ctrl-C. It is no KubectlError, so that it also ends a command that continues after errors. */
export class Interrupted extends Error {}

/** The arguments or flags do not fit the command. */
export class UsageError extends KubectlError {}

/** Printed after the command's help. */
export class ErrorWithHelp extends UsageError {}

/** A Status returned by the server. */
export class StatusError extends KubectlError {
  readonly status: JsonObject;
  constructor(status: JsonObject) {
    super(text(status, 'message'));
    this.status = status;
  }
  get reason(): string {
    return text(this.status, 'reason');
  }
  get isNotFound(): boolean {
    return this.reason === 'NotFound';
  }
}

/** A Status that kubectl prints in its own words. */
export class RewordedError extends KubectlError {
  readonly status: JsonObject;
  constructor(message: string, status: JsonObject) {
    super(message);
    this.status = status;
  }
}

/** The server could not be reached. */
export class UnreachableError extends KubectlError {
  readonly problem: string;
  readonly server: string;
  constructor(problem: string, server: string, method: string, url: string) {
    super(`${method[0]}${method.slice(1).toLowerCase()} "${url}": ${problem}`);
    this.problem = problem;
    this.server = server;
  }
}

/** Two or more errors; each is printed on its own line. */
export class ManyErrors extends KubectlError {
  readonly errors: readonly KubectlError[];
  constructor(errors: readonly KubectlError[]) {
    super(`[${errors.map((error) => error.message).join(', ')}]`);
    this.errors = errors;
  }
}

/** @returns the Status of each request that the server has refused, in the order of the messages */
export function statusesIn(error: KubectlError): readonly JsonObject[] {
  if (error instanceof ManyErrors) return error.errors.flatMap(statusesIn);
  return error instanceof StatusError || error instanceof RewordedError ? [error.status] : [];
}

/** Throws the collected errors: nothing if there are none, a single one as it is. */
export function throwAll(errors: readonly KubectlError[]): void {
  const first = errors[0];
  if (first === undefined) return;
  throw errors.length === 1 ? first : new ManyErrors(errors);
}

/** Combines errors from reading manifests, which count as one among the errors from processing them. */
export function asOne(errors: readonly KubectlError[]): readonly KubectlError[] {
  return errors.length > 1 ? [new ManyErrors(errors)] : errors;
}

export function usageError(command: string, message: string): KubectlError {
  return new UsageError(`${message}\nSee '${command} -h' for help and examples`);
}

export function notSimulated(what: string): RawExit {
  return new RawExit(`not simulated: kubectl ${what}`, 64);
}

/** Adds "error when VERB SOURCE" before the server's message. */
export function withSource(error: unknown, verb: string, source: string): unknown {
  if (source === '') return error;
  const prefix = `error when ${verb} "${source}": `;
  if (error instanceof StatusError) {
    return new StatusError({ ...error.status, message: prefix + text(error.status, 'message') });
  }
  return error instanceof KubectlError ? new KubectlError(prefix + error.message) : error;
}

/** The text for stderr when an error ends the command. Ends with a newline unless it is empty. */
export function errorText(error: KubectlError): string {
  const message = fatalText(error);
  return message === '' || message.endsWith('\n') ? message : `${message}\n`;
}

function fatalText(error: KubectlError): string {
  if (error instanceof RawExit) return error.message;
  if (error instanceof ManyErrors) return error.errors.map((each) => `${lineFor(each)}\n`).join('');
  if (error instanceof StatusError && error.reason === 'Invalid') return invalidText(error.status);
  const standard = standardText(error);
  if (standard !== undefined) return standard;
  return error.message.startsWith('error: ') ? error.message : `error: ${error.message}`;
}

/** One error in a list of several: without the prefix `error: `. */
export function lineFor(error: KubectlError): string {
  return standardText(error) ?? error.message;
}

function standardText(error: KubectlError): string | undefined {
  if (error instanceof StatusError) {
    if (error.reason === 'Unauthorized') return `error: You must be logged in to the server (${error.message})`;
    return error.reason === ''
      ? `Error from server: ${error.message}`
      : `Error from server (${error.reason}): ${error.message}`;
  }
  if (!(error instanceof UnreachableError)) return undefined;
  return error.problem.includes('connection refused')
    ? `The connection to the server ${hostOf(error.server)} was refused - did you specify the right host or port?`
    : `Unable to connect to the server: ${error.problem}`;
}

function invalidText(status: JsonObject): string {
  const kind = text(status, 'details', 'kind');
  const name = text(status, 'details', 'name');
  const causes = objects(status, 'details', 'causes');
  const message = text(status, 'message');
  if (!('details' in status)) return `The request is invalid${message === '' ? '' : `: ${message}`}`;
  let subject = 'The request is invalid';
  if (kind !== '' || name !== '') subject = `The ${kind} "${name}" is invalid`;
  else if (message !== '' && causes.length === 0) subject += `: ${message}`;
  const lines = [...new Set(causes.map((cause) => `${text(cause, 'field')}: ${text(cause, 'message')}`))];
  if (lines.length === 0) return subject;
  if (lines.length === 1) return `${subject}: ${lines[0]}\n`;
  return `${subject}: \n${lines.map((line) => `* ${line}\n`).join('')}`;
}

export function hostOf(server: string): string {
  return server.replace(/^https?:\/\//, '').replace(/\/.*$/, '');
}
