/** Passes questions to the rules that add-ons bring. */

import { ADDONS } from '../../../sim/addons/addons.ts';
import type { Diagnosis, DiagnosisContext } from '../../../sim/diagnosis/diagnosis.ts';
import type { Finding } from '../../../sim/diagnosis/finding.ts';
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import { deepest } from './deepest.ts';

export const DIAGNOSES: readonly Diagnosis[] = ADDONS.flatMap(({ diagnosis }) => diagnosis ?? []);
export const POD_NETWORKS = DIAGNOSES.flatMap(({ podNetwork }) => podNetwork ?? []);
export const ROUTE_CONTROLLERS = DIAGNOSES.flatMap(({ routeController }) => routeController ?? []);

/** The deepest answer of any add-on. */
export function askAddons(inquiry: (diagnosis: Diagnosis) => Finding | undefined): Finding | undefined {
  return deepest(...DIAGNOSES.map(inquiry));
}

export function askAddonsAbout(context: DiagnosisContext, object: KubeObject): Finding | undefined {
  return askAddons(({ whyObject }) => whyObject?.(context, object));
}
