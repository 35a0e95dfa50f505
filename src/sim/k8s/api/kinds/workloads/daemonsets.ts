import { goQuote } from '../../../../lib/go-quote.ts';
import { withFields } from '../../../../lib/map-same.ts';
import { decodedEqual } from '../../equal.ts';
import { defineKind, specChanged } from '../../kind.ts';
import { immutableFields } from '../../metadata.ts';
import { defaultTemplate } from '../../pods/pod-defaults.ts';
import { formatLabelSelector } from '../../selector.ts';
import { age, columns, containerCells, formatLabels } from '../../table.ts';
import type { DaemonSet } from '../../types.ts';
import { templateWarnings } from '../../validation/pods/pod-warnings.ts';
import { validateCounts } from '../../validation/status-validation.ts';
import { validateDaemonSet } from '../../validation/workload-validation.ts';

const TEMPLATE_GENERATION = 'deprecated.daemonset.template.generation';

/** @source pkg/registry/apps/daemonset/strategy.go, pkg/apis/apps/v1/defaults.go */
export const daemonsets = defineKind<DaemonSet>({
  group: 'apps',
  kind: 'DaemonSet',
  plural: 'daemonsets',
  shortNames: ['ds'],
  categories: ['all'],
  namespaced: true,
  subresources: ['status'],
  schema: 'apps.DaemonSet',
  validateStatusUpdate: validateCounts(
    'currentNumberScheduled numberMisscheduled desiredNumberScheduled numberReady observedGeneration updatedNumberScheduled numberAvailable numberUnavailable collisionCount',
  ),
  initialStatus: { currentNumberScheduled: 0, numberMisscheduled: 0, desiredNumberScheduled: 0, numberReady: 0 },
  undecodable({ metadata }) {
    const text = metadata?.annotations?.[TEMPLATE_GENERATION] ?? '0';
    if (!/^[-+]?\d+$/.test(text)) return `strconv.ParseInt: parsing ${goQuote(text)}: invalid syntax`;
    return Number.isSafeInteger(Number(text))
      ? undefined
      : `not simulated: integers above 2^53, as in ${TEMPLATE_GENERATION}`;
  },
  defaults: (set) => defaultDaemonSet(withTemplateGeneration(set, templateGeneration(set))),
  prepareCreate: (set) => withTemplateGeneration(set, Math.max(1, templateGeneration(set))),
  raisesGeneration: specChanged,
  prepareUpdate(set, old) {
    const changed = !decodedEqual(set.spec.template, old.spec.template);
    return withTemplateGeneration(set, templateGeneration(old) + (changed ? 1 : 0));
  },
  validate: validateDaemonSet,
  revalidateOnUpdate: false,
  validateUpdate: (set, old) => [...immutableFields('spec.selector')(set, old), ...validateDaemonSet(set)],
  warnings: templateWarnings(({ spec }) => spec.template, 'spec.template', false),
  columns: columns('Name,#Desired,#Current,#Ready,#Up-to-date,#Available,Node Selector,Age|Containers,Images,Selector'),
  row: (set, nowMs) => [
    set.metadata.name,
    set.status?.desiredNumberScheduled ?? 0,
    set.status?.currentNumberScheduled ?? 0,
    set.status?.numberReady ?? 0,
    set.status?.updatedNumberScheduled ?? 0,
    set.status?.numberAvailable ?? 0,
    formatLabels(set.spec.template?.spec?.nodeSelector),
    age(set, nowMs),
    ...containerCells(set.spec.template?.spec?.containers),
    formatLabelSelector(set.spec.selector),
  ],
});

function defaultDaemonSet(set: DaemonSet): DaemonSet {
  const { spec } = set;
  const strategy = spec.updateStrategy ?? {};
  const type = strategy.type ?? 'RollingUpdate';
  const { maxUnavailable, maxSurge } = strategy.rollingUpdate ?? {};
  const complete =
    strategy.type !== undefined &&
    (type !== 'RollingUpdate' || (maxUnavailable !== undefined && maxSurge !== undefined));
  const rollingUpdate = { maxUnavailable: maxUnavailable ?? 1, maxSurge: maxSurge ?? 0 };
  return withFields(set, {
    spec: withFields(spec, {
      updateStrategy: complete ? strategy : { ...strategy, type, ...(type === 'RollingUpdate' && { rollingUpdate }) },
      revisionHistoryLimit: spec.revisionHistoryLimit ?? 10,
      template: defaultTemplate(spec.template),
    }),
  });
}

function templateGeneration({ metadata }: DaemonSet): number {
  return Number(metadata.annotations?.[TEMPLATE_GENERATION] ?? 0);
}

function withTemplateGeneration(set: DaemonSet, generation: number): DaemonSet {
  const annotations = { ...set.metadata.annotations, [TEMPLATE_GENERATION]: String(generation) };
  if (set.metadata.annotations?.[TEMPLATE_GENERATION] === String(generation)) return set;
  return { ...set, metadata: { ...set.metadata, annotations } };
}
