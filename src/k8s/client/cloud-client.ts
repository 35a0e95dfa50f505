/** How programs in the cluster ask the cloud's API: with a token, and errors in the words of the cloud. */

import type { Io } from '../../kernel/io.ts';
import type { KernelEvent } from '../../kernel/queue.ts';
import type { AppRequest, AppResponse } from '../api/http.ts';
import { CLOUD_PORT, type CloudCollection } from '../api/protocols/cloud.ts';
import { call, type Steps } from './steps.ts';

export interface CloudRequest {
  readonly method: 'GET' | 'POST' | 'PUT' | 'DELETE';
  readonly collection: CloudCollection | 'zones';
  readonly name?: string;
  readonly body?: object;
}

export type CloudReply =
  | { readonly ok: true; readonly body: unknown }
  /** `status` 0: the API did not answer. */
  | { readonly ok: false; readonly status: number; readonly error: string };

const TIMEOUT_MS = 10_000;
const CLOUD_ADDRESS = `cloud:${CLOUD_PORT}`;

/** The response is a REPLY event with this tag. */
export function cloudRequest(io: Io, token: string, request: CloudRequest, tag: unknown): void {
  io.request(CLOUD_ADDRESS, cloudMessage(token, request), { tag, timeoutMs: TIMEOUT_MS });
}

/** Asks the cloud as a step of a task. */
export function* askCloud(token: string, request: CloudRequest): Steps<CloudReply> {
  const answer = yield* call(CLOUD_ADDRESS, cloudMessage(token, request), TIMEOUT_MS);
  return replyOf(answer.ok ? answer.body : undefined, answer.ok ? '' : answer.error);
}

function cloudMessage(token: string, { method, collection, name, body }: CloudRequest): AppRequest {
  const headers = { Authorization: `Bearer ${token}` };
  const path = `/v1/${collection}${name === undefined ? '' : `/${encodeURIComponent(name)}`}`;
  return { method, path, headers, ...(body && { body: JSON.stringify(body) }) };
}

export function readCloudReply(event: KernelEvent): CloudReply {
  return replyOf(event['ok'] === true ? event['body'] : undefined, String(event['error']));
}

function replyOf(response: unknown, failure: string): CloudReply {
  if (response === undefined) return { ok: false, status: 0, error: `cannot reach the API of the cloud: ${failure}` };
  const { status, body } = response as AppResponse;
  const parsed: unknown = JSON.parse(body);
  if (status < 400) return { ok: true, body: parsed };
  const { code, message } = (parsed as { readonly error: { readonly code: string; readonly message: string } }).error;
  return { ok: false, status, error: `${message} (${code})` };
}
