/** The permission that a request with `--as` needs, or that `auth can-i` asks about. */

import { verbOfRequest } from '../../../../sim/cluster/observe/components.ts';
import { parseApiPath } from '../../../../sim/k8s/api/path.ts';
import { at, list, text } from '../../../../sim/lib/fields.ts';
import type { Access } from '../../subject/last-command.ts';

/** @returns undefined unless the request is about objects, and is sent as another user with that user's own groups */
export function accessAskedBy(request: unknown): Access | undefined {
  const as = text(request, 'impersonate', 'user');
  const path = parseApiPath(text(request, 'path'));
  if (as === '' || path.type !== 'resource' || list(request, 'impersonate', 'groups').length > 0) return undefined;
  const isReview = path.resource.startsWith('selfsubject');
  const asked = isReview
    ? at(request, 'body', 'spec', 'resourceAttributes')
    : { ...path, verb: verbOfRequest(request) };
  const joined = (start: string, sign: string, field: string) =>
    text(asked, field) === '' ? start : `${start}${sign}${text(asked, field)}`;
  const resource = joined(joined(text(asked, 'resource'), '/', 'subresource'), '.', 'group');
  const [verb, namespace, name] = [text(asked, 'verb'), text(asked, 'namespace'), text(asked, 'name')];
  return verb === '' ? undefined : { as, verb, resource, namespace, name };
}
