/** The controller's validating webhook. @source internal/ingress/controller/controller.go CheckIngress */

import type { Ingress, StringMap } from '../../k8s/api/types.ts';
import type { AppResponse } from '../../lib/network/http.ts';
import { admissionAnswer } from '../shared/admission-answer.ts';
import { PREFIX, rangesProblem } from './annotations.ts';

const PLAIN_PATH = /^\/[\w./-]*$/;

/** Why an Ingress is refused; undefined if it is valid. */
export function ingressProblem(ingress: Ingress, others: readonly Ingress[], settings: StringMap): string | undefined {
  const annotations = Object.keys(ingress.metadata.annotations ?? {});
  const snippet = annotations.find((name) => name.startsWith(PREFIX) && name.endsWith('-snippet'));
  if (snippet !== undefined && settings['allow-snippet-annotations'] !== 'true')
    return `${snippet} annotation cannot be used. Snippet directives are disabled by the Ingress administrator`;
  const wrong = settings['strict-validate-path-type'] === 'false' ? [] : pathProblems(ingress);
  return wrong.length > 0
    ? `ingress contains invalid paths: ${wrong.join('\n')}`
    : (rangesProblem(ingress) ?? duplicateRouteProblem(ingress, others));
}

/** Only `ImplementationSpecific` paths may be regular expressions. @source internal/ingress/inspector/inspector.go */
export function pathProblems({ spec }: Ingress): string[] {
  const paths = (spec.rules ?? []).flatMap(({ http }) => http?.paths ?? []);
  return paths
    .filter(({ path = '', pathType }) => path !== '' && pathType !== 'ImplementationSpecific' && !PLAIN_PATH.test(path))
    .map(({ path, pathType }) => `path ${path} cannot be used with pathType ${pathType}`);
}

function duplicateRouteProblem(ingress: Ingress, others: readonly Ingress[]): string | undefined {
  const isCanary = ({ metadata }: Ingress) => metadata.annotations?.[`${PREFIX}canary`] === 'true';
  const isSame = ({ metadata }: Ingress) =>
    metadata.namespace === ingress.metadata.namespace && metadata.name === ingress.metadata.name;
  const candidates = others.filter((other) => !isSame(other) && isCanary(other) === isCanary(ingress));
  for (const route of routesOf(ingress)) {
    const { metadata } = candidates.find((other) => routesOf(other).some((same) => same === route)) ?? {};
    if (metadata !== undefined) return `${route} is already defined in ingress ${metadata.namespace}/${metadata.name}`;
  }
  return undefined;
}

function routesOf({ spec }: Ingress): string[] {
  return (spec.rules ?? []).flatMap(({ host, http }) =>
    (http?.paths ?? []).map(({ path }) => `host "${host || '_'}" and path "${path || '/'}"`),
  );
}

/** An AdmissionReview with the verdict. */
export function reviewResponse(uid: string, problem: string | undefined, warnings: readonly string[]): AppResponse {
  const status = { status: 'Failure', message: problem, reason: 'BadRequest', code: 400 };
  const verdict = problem === undefined ? { allowed: true } : { allowed: false, status };
  return admissionAnswer(uid, { ...verdict, ...(warnings.length > 0 && { warnings }) });
}
