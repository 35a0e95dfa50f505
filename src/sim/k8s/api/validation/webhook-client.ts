/**
 * How the API server reaches a webhook, for admission or for conversion.
 * @source staging/src/k8s.io/apiserver/pkg/util/webhook/validation.go
 */

import { goUrlProblem } from '../../../lib/go-url.ts';
import { withFields } from '../../../lib/map-same.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import { pushComplaints } from '../metadata.ts';
import { isDns1035Label, isDnsSubdomain, isPortNumber } from '../names.ts';

export interface WebhookClient {
  readonly url?: string;
  readonly service?: {
    readonly namespace: string;
    readonly name: string;
    readonly path?: string;
    readonly port?: number;
  };
  readonly caBundle?: string;
}

export function defaultClient(client: WebhookClient): WebhookClient {
  const { service } = client;
  return service ? withFields(client, { service: withFields(service, { port: service.port ?? 443 }) }) : client;
}

export function validateClient(errors: FieldError[], { url, service }: WebhookClient, field: string): void {
  if ((url === undefined) === (service === undefined))
    errors.push(required(field, 'exactly one of url or service is required'));
  else if (url !== undefined) validateUrl(errors, url, `${field}.url`);
  else if (service !== undefined) {
    const { namespace, name, path = '', port = 0 } = service;
    // The real server swaps these two fields.
    if (!namespace) errors.push(required(`${field}.service.name`));
    if (!name) errors.push(required(`${field}.service.namespace`));
    for (const wrong of isPortNumber(port))
      errors.push(invalid(`${field}.service.port`, port, `port is not valid: ${wrong}`));
    validateUrlPath(errors, path, `${field}.service.path`);
  }
}

const URL_FORM = '; desired format: https://host[/path]';

function validateUrl(errors: FieldError[], url: string, field: string): void {
  const problem = goUrlProblem(url);
  if (problem !== undefined) {
    errors.push(required(field, `url must be a valid URL: ${problem}${URL_FORM}`));
    return;
  }
  const [, scheme = '', host = '', query = '', fragment = ''] =
    /^(?:([a-z][a-z0-9+.-]*):)?(?:\/\/([^/?#]*))?[^?#]*(?:\?([^#]*))?(?:#(.*))?$/i.exec(url) ?? [];
  if (scheme.toLowerCase() !== 'https')
    errors.push(invalid(field, scheme.toLowerCase(), `'https' is the only allowed URL scheme${URL_FORM}`));
  if (host === '') errors.push(invalid(field, host, `host must be specified${URL_FORM}`));
  if (host.includes('@')) {
    errors.push(invalid(field, host.replace(/@.*/, ''), 'user information is not permitted in the URL'));
  }
  if (fragment !== '') errors.push(invalid(field, fragment, 'fragments are not permitted in the URL'));
  if (query !== '') errors.push(invalid(field, query, 'query parameters are not permitted in the URL'));
}

function validateUrlPath(errors: FieldError[], path: string, field: string): void {
  if (path === '' || path === '/') return;
  if (path === '//') {
    errors.push(invalid(field, path, 'segment[0] may not be empty'));
    return;
  }
  if (!path.startsWith('/')) errors.push(invalid(field, path, "must start with a '/'"));
  const steps = path.slice(1).replace(/\/$/, '').split('/');
  steps.forEach((step, i) => {
    if (step === '') errors.push(invalid(field, path, `segment[${i}] may not be empty`));
    else for (const wrong of isDnsSubdomain(step)) errors.push(invalid(field, path, `segment[${i}]: ${wrong}`));
  });
}

/** @param missing  the detail of the error for an empty list */
export function validateReviewVersions(
  errors: FieldError[],
  versions: readonly string[],
  field: string,
  missing = '',
): void {
  versions.forEach((version, i) => {
    if (versions.indexOf(version) < i) errors.push(invalid(`${field}[${i}]`, version, 'duplicate version'));
    else pushComplaints(errors, `${field}[${i}]`, version, isDns1035Label(version));
  });
  if (versions.length === 0) errors.push(required(field, missing));
  else if (!versions.includes('v1') && !versions.includes('v1beta1'))
    errors.push(invalid(field, versions, 'must include at least one of v1, v1beta1'));
}
