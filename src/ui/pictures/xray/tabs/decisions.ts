/** The tab of the scheduler's decisions: a row per node, a column per filter and score, and the reason why a node was rejected. */

import type { DecisionsView, DecisionView, NodeRating } from '../../../../sim/cluster/observe/scheduler.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import {
  type Blocks,
  blank,
  blocksOf,
  extra,
  indented,
  line,
  type Matrix,
  type MatrixRow,
  prose,
  subtitle,
} from '../../../words/data-blocks.ts';
import { formatMoment } from '../../../words/format-time.ts';
import { apart, arrow, type Content, cellOf, dim, linked, signed, strong, toned } from '../../../words/spans.ts';
import { paneWords } from '../pane-words.ts';
import { xrayWords } from '../words.ts';

/** The newest decisions are shown in full, up to about this many rows. The terminal gives older ones a line each. */
const terminalRows = 60;
/** The page leaves out the nodes of the decisions after about this many nodes. */
const pageNodes = 120;

export function decisionBlocks({ decisions }: DecisionsView, language: Language): Blocks {
  const words = xrayWords[language].decisions;
  const [newest] = decisions;
  if (!newest) return line(dim(words.none));
  // The terminal's head has a row per column.
  let rowsAbove = columnsOf(newest, language).length;
  return decisions.map((decision, index) => {
    const { atUs, attempt, message, node, nodes, nominatedNode, pod, victims } = decision;
    const where = node === '' ? signed('broken', words.nowhere) : signed('good', node);
    const when = dim(`${formatMoment(atUs)} · ${words.attempt(attempt)}`);
    const details = blocksOf(
      index * nodes.length < pageNodes && nodeMatrix(decision, language),
      nominatedNode !== '' && line(toned('warning', words.makesRoom(nominatedNode, victims.join(', ')))),
      message !== '' && prose(dim(message)),
      blank,
    );
    const fitsTerminal = index === 0 || rowsAbove + 1 + nodes.length < terminalRows;
    rowsAbove += fitsTerminal ? nodes.length + 2 : 1;
    return [
      subtitle(linked(strong(pod), `pod/${pod}`), arrow, where, apart(when)),
      details.map((block) => (fitsTerminal ? indented(2, block) : extra(block))),
    ];
  });
}

function nodeMatrix(decision: DecisionView, language: Language): Matrix {
  const { columns, plugins } = paneWords[language];
  return {
    kind: 'matrix',
    title: plugins,
    columnsTitle: columns.name,
    columns: columnsOf(decision, language),
    rows: decision.nodes.map((node) => nodeRow(node, decision, language)),
  };
}

function columnsOf({ filters, nodes, scorers }: DecisionView, language: Language): Matrix['columns'] {
  const scores = nodes.some(({ total }) => total !== undefined)
    ? [...scorers, xrayWords[language].decisions.total]
    : [];
  return [
    ...filters.map((name) => ({ name, width: 2 })),
    ...scores.map((name, index) => ({ name, width: index === 0 ? 6 : 5 })),
  ];
}

function nodeRow(rating: NodeRating, { filters, node }: DecisionView, language: Language): MatrixRow {
  const { name, passed, refusal, scores, total } = rating;
  const words = xrayWords[language].decisions;
  const marks = filters.map((_, index) =>
    cellOf(index < passed ? toned('good', '✓') : refusal && index === passed ? toned('broken', '✗') : dim('·')),
  );
  const row = (values: readonly number[], remark: Content, summary: Content) => ({
    name: cellOf(name === node ? strong(name) : name),
    values: [...marks, ...values.map((value) => cellOf(`${value}`))],
    remark: cellOf(remark),
    summary: cellOf(summary),
  });
  if (refusal) {
    const reasons = refusal.reasons.join(', ');
    return row([], apart(toned('broken', reasons || refusal.plugin)), [signed('broken', refusal.plugin), reasons]);
  }
  const filtered = toned('good', `✓ ${paneWords[language].columns.filters} ${passed}/${filters.length}`);
  const chosen = name === node && toned('good', '←');
  if (total === undefined) return row([], apart(dim(words.onlyOne)), [filtered, dim(words.onlyOne), chosen]);
  return row([...scores, total], chosen, [filtered, strong(`${words.total} ${total}`), chosen]);
}
