/** Compares the findings of two worlds by their kinds and subjects, because generated names, counts and times differ between them. */

import type { Findings } from '../../../sim/diagnosis/finding.ts';
import { keyOf } from '../../../sim/diagnosis/refs.ts';
import { defined, type Finding, type Kind, problemsOf, type Stated } from './finding.ts';

/** A pod or a component that keeps failing gets a finding of another kind at each moment. */
const GROUPS: Readonly<Partial<Record<Kind, 'fails' | 'waits' | 'lacks'>>> = {
  containerEnds: 'fails',
  containerEnded: 'fails',
  podNotReady: 'fails',
  flaps: 'fails',
  probeKills: 'fails',
  initRuns: 'fails',
  componentGone: 'fails',
  componentSays: 'fails',
  lastLogged: 'fails',
  notServing: 'fails',
  keepsSaying: 'fails',
  podUnscheduled: 'waits',
  podUnseen: 'waits',
  volumesNotReady: 'waits',
  wantsPods: 'lacks',
  isRenewed: 'lacks',
  oneMoreFails: 'lacks',
  jobFails: 'lacks',
  jobGaveUp: 'lacks',
};

export type Group = Kind | 'fails' | 'waits' | 'lacks';

export function groupOf({ kind }: { readonly kind: Kind }): Group {
  return GROUPS[kind] ?? kind;
}

/** A key for maps and sets, never to be taken apart. The same problem has the same topic in another history. */
export function topicOf(found: Stated): string {
  return `${groupOf(found)} ${found.subject === undefined ? '' : keyOf(found.subject)}`;
}

/** These problems and their causes by topic, without remarks and inputs. */
export function topicsOf(findings: Findings): ReadonlyMap<string, Finding> {
  return new Map(
    defined(findings)
      .flatMap(problemsOf)
      .map((found) => [topicOf(found), found]),
  );
}

/** Whether one of these answers is that a request works. */
export function hasWorkingRequest(findings: Findings): boolean {
  return findings.some((found) => found?.kind === 'requestWorks');
}

const ONLY_STATUS = new Set<Group>([
  'fails',
  'waits',
  'lacks',
  'podWaits',
  'podStarts',
  'podsRefused',
  'selectsNobody',
  'unbound',
  'says',
]);

/** Whether it only repeats a status. For these the rules know no mechanism, and suspect the object itself. */
export function isOnlyStatus(found: Stated): boolean {
  return ONLY_STATUS.has(groupOf(found));
}
