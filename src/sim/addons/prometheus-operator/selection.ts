/** Which objects a Prometheus selects. @source pkg/prometheus/resource_selector.go, pkg/operator/rules.go of prometheus-operator/prometheus-operator */

import { dump } from 'js-yaml';
import { matchesSelector, selectorOf } from '../../k8s/api/selector.ts';
import type { KubeObject, LabelSelector } from '../../k8s/api/types.ts';
import { objects } from '../../lib/fields.ts';
import { goRegexProblem } from '../../lib/regex/go-regex.ts';
import { readRules } from '../prometheus/rules.ts';
import { RELABEL_ACTIONS } from '../prometheus/scrape/relabel.ts';
import type { Monitor, PrometheusObject, PrometheusRule, Relabeling } from './objects.ts';
import { InvalidSettings } from './references.ts';
import { type References, scrapeConfigs } from './scrape-config.ts';

export interface Rejected {
  readonly object: KubeObject;
  readonly why: string;
}

export interface Selection<T> {
  readonly valid: readonly T[];
  readonly rejected: readonly Rejected[];
}

/** Without a selector nothing is selected, with an empty one everything; without one for namespaces only the owner's namespace. */
export function selected<T extends KubeObject>(
  owner: KubeObject,
  objects: readonly T[],
  selector: LabelSelector | undefined,
  namespaceSelector: LabelSelector | undefined,
  namespaces: readonly KubeObject[],
): readonly T[] {
  if (selector === undefined) return [];
  const wanted = selectorOf(selector);
  const places =
    namespaceSelector === undefined
      ? [owner.metadata.namespace]
      : namespaces
          .filter(({ metadata }) => matchesSelector(selectorOf(namespaceSelector), metadata.labels))
          .map(({ metadata }) => metadata.name);
  return objects
    .filter(({ metadata }) => places.includes(metadata.namespace) && matchesSelector(wanted, metadata.labels))
    .sort((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1));
}

export function nameOf({ metadata }: KubeObject): string {
  return `${metadata.namespace}/${metadata.name}`;
}

/** Leaves out monitors that would make the whole configuration invalid. */
export function checkMonitors(
  prometheus: PrometheusObject,
  monitors: readonly Monitor[],
  references: (namespace: string) => References,
): Selection<Monitor> {
  const checked = monitors.map((object) => {
    const { namespace = '' } = object.metadata;
    return { object, why: problemOf(object, () => scrapeConfigs(object, prometheus, references(namespace))) };
  });
  return {
    valid: checked.filter(({ why }) => why === '').map(({ object }) => object),
    rejected: checked
      .filter(({ why }) => why !== '')
      .map(({ object, why }) => ({
        object,
        why: `"${nameOf(object)}" was rejected due to invalid configuration: ${why}`,
      })),
  };
}

function problemOf({ spec }: Monitor, build: () => unknown): string {
  for (const [i, endpoint] of (spec.endpoints ?? spec.podMetricsEndpoints ?? []).entries()) {
    const { relabelings, metricRelabelings } = endpoint;
    const [first, second] = [relabelings, metricRelabelings].map((rules) => relabelProblem(rules));
    if (first) return `endpoints[${i}]: relabelConfigs: ${first}`;
    if (second) return `endpoints[${i}]: metricRelabelConfigs: ${second}`;
  }
  try {
    build();
    return '';
  } catch (problem) {
    if (!(problem instanceof InvalidSettings)) throw problem;
    return problem.message;
  }
}

const ACTIONS: readonly string[] = RELABEL_ACTIONS;

function relabelProblem(rules: readonly Relabeling[] = []): string {
  for (const [i, { action = 'replace', regex = '', targetLabel = '', modulus = 0 }] of rules.entries()) {
    const kind = action.toLowerCase();
    if (!ACTIONS.includes(kind)) return `[${i}]: unknown relabel action "${action}"`;
    if (goRegexProblem(regex) !== undefined) return `[${i}]: invalid regex ${regex} for relabel configuration`;
    if (kind === 'hashmod' && modulus === 0)
      return `[${i}]: relabel configuration for hashmod requires non-zero modulus`;
    if (['replace', 'hashmod', 'lowercase', 'uppercase', 'keepequal', 'dropequal'].includes(kind) && targetLabel === '')
      return `[${i}]: relabel configuration for ${action} action needs targetLabel value`;
  }
  return '';
}

/** The rule files, by name, of all valid PrometheusRules. */
export function ruleFiles(rules: readonly PrometheusRule[]): Selection<readonly [file: string, text: string]> {
  const valid: (readonly [string, string])[] = [];
  const rejected: Rejected[] = [];
  for (const object of rules) {
    const { namespace, name, uid } = object.metadata;
    if (ruleProblems(object).length > 0) {
      const why = `PrometheusRule ${name} was rejected due to invalid configuration: invalid rule`;
      rejected.push({ object, why });
    } else valid.push([`${namespace}-${name}-${uid}.yaml`, ruleText(object)]);
  }
  return { valid, rejected };
}

function ruleText({ spec }: PrometheusRule): string {
  // Only Thanos knows this field.
  const groups = objects(spec, 'groups').map(({ partial_response_strategy: _strategy, ...group }) => group);
  return dump({ groups }, { lineWidth: -1, noRefs: true, seqNoIndent: true });
}

/** The errors that Prometheus would find in the rules, without the name of a file. */
export function ruleProblems(rule: PrometheusRule): readonly string[] {
  return readRules(ruleText(rule), '', 0).flatMap((group) => (typeof group === 'string' ? [group.slice(2)] : []));
}
