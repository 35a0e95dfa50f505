/** The tabs of a node: its conditions, resources and pods, and the path of a packet through its iptables rules. */

import type { EndpointRules, IptablesView, ServiceRules } from '../../../../sim/cluster/observe/netfilter.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { stateWords } from '../../../cluster/describe/state-words.ts';
import {
  type Blocks,
  blank,
  code,
  definitionList,
  indented,
  line,
  subtitle,
  type TreeRow,
  table,
  tree,
} from '../../../words/data-blocks.ts';
import { formatDuration } from '../../../words/format-time.ts';
import { glyphs } from '../../../words/health.ts';
import {
  apart,
  arrow,
  type Content,
  dim,
  linked,
  padded,
  rightAligned,
  type Span,
  signed,
  strong,
  type Tone,
  toned,
} from '../../../words/spans.ts';
import type { NodeTab, ResourceShare } from '../node.ts';
import { paneWords } from '../pane-words.ts';
import { xrayWords } from '../words.ts';

/** The node controller marks a node as unreachable when its lease is older than this. */
const oldLeaseUs = 40_000_000;

export function nodeBlocks(
  { conditions, leaseRenewedUs, pods, resources, taints }: NodeTab,
  language: Language,
): Blocks {
  const words = xrayWords[language].node;
  const { columns } = paneWords[language];
  const conditionRows = conditions.map(({ forUs, isGood, message, reason, status, type }) => [
    padded(signed(isGood ? 'good' : status === 'Unknown' ? 'unknown' : 'broken', `${type}=${status}`), 24),
    [isGood ? reason : `${reason}: ${message}`, forUs !== undefined && apart(dim(words.since(formatDuration(forUs))))],
  ]);
  const lease =
    leaseRenewedUs === undefined
      ? signed('broken', words.noLease)
      : signed(leaseRenewedUs > oldLeaseUs ? 'broken' : 'good', words.lease(formatDuration(leaseRenewedUs)));
  const podRows = pods.map(({ cpu, health, id, memory, ready, restarts, state }) => [
    linked(id, id),
    [
      apart(signed(health, state), ready),
      restarts > 0 && apart(words.restarts(restarts)),
      apart(dim(`cpu ${cpu}`)),
      apart(dim(`memory ${memory}`)),
    ],
  ]);
  return [
    definitionList(conditionRows),
    line(lease),
    taints.map((taint) => line(signed('warning', words.taint(taint)))),
    blank,
    subtitle(strong(words.requested)),
    definitionList(resources.map(shareRow)),
    blank,
    subtitle(strong(stateWords[language].pods(pods.length))),
    table([columns.name, columns.state], podRows),
  ];
}

/** `cpu  ████░░░░░░  31 %  1250m / 4` */
function shareRow({ allocatable, name, requested, share }: ResourceShare): Content[] {
  const bar: Span = { ...percentOf(share), share, tone: share > 1 ? 'broken' : share > 0.85 ? 'warning' : 'good' };
  return [padded({ text: name }, 18), [bar, apart(`${requested} / ${allocatable}`)]];
}

function percentOf(share: number): Span {
  return rightAligned(`${Math.round(share * 100)} %`, 5);
}

export function iptablesBlocks({ others, services }: IptablesView, language: Language): Blocks {
  const words = xrayWords[language].iptables;
  const rows = services.flatMap((service): TreeRow[] => [
    [0, serviceLabel(service, language)],
    ...service.endpoints.map((endpoint): TreeRow => [1, endpointLabel(endpoint, language)]),
  ]);
  return [
    others.length > 0 && [line(signed('warning', words.others)), indented(3, code(others)), blank],
    rows.length > 0 ? tree(rows, { levelIndent: 1 }) : line(dim(words.none)),
  ];
}

/** `● default/web 10.96.0.1:80/tcp → KUBE-SVC-…` */
function serviceLabel({ address, chain, endpoints, port, state }: ServiceRules, language: Language): Content {
  const isCurrent = state === 'current' && endpoints.every((endpoint) => endpoint.state === 'current');
  const health = isCurrent ? 'good' : 'warning';
  return [
    toned(health, glyphs[health]),
    linked(strong(port), `service/${port.split(':')[0]}`),
    address,
    chain !== '' && [arrow, dim(chain)],
    state !== 'current' &&
      apart(toned(state === 'refused' ? 'warning' : 'broken', xrayWords[language].iptables.services[state])),
  ];
}

/** `33 % → KUBE-SEP-… → 10.244.1.2:80 → default/web-…` */
function endpointLabel({ chain, pod, share, state, target }: EndpointRules, language: Language): Content {
  const words = xrayWords[language].iptables;
  const toPod = (tone?: Tone) => pod !== '' && [toned(tone, arrow), linked(toned(tone, pod), `pod/${pod}`)];
  if (state === 'missing')
    return [rightAligned('', 4), signed('broken', target), toPod('broken'), apart(toned('broken', words.missing))];
  const complaint = state === 'stale' && apart(signed('broken', words.stale));
  return [percentOf(share), arrow, dim(chain), arrow, target, toPod(), complaint];
}
