/** The marks in a step's text: a bar beside its task, a tick at each command that has run, a line under each new term, and the names of drawn things. */
import type { Mention } from '../../pictures/scene/cluster-scene.ts';
import { findTerm } from '../../tutor/modes/lesson/step-markdown.ts';
import { type Rich, richOf, textOf } from '../frame/rich.ts';

/** @param task  a paragraph of the text, as Markdown */
export function withTask(text: readonly Rich[], task: string | undefined): Rich[] {
  const wanted = task === undefined ? undefined : textOf(richOf(task));
  return text.map((node) => {
    if (typeof node === 'string' || 'command' in node || node.tag !== 'p' || textOf(node.children) !== wanted)
      return node;
    return { ...node, attributes: { className: 'step-task' } };
  });
}

/** @param ran  indexes into `commands` */
export function withTicks(text: readonly Rich[], commands: readonly string[], ran: readonly number[]): Rich[] {
  let next = 0;
  return text.map((node) => {
    if (typeof node === 'string' || !('command' in node)) return node;
    const index = commands.indexOf(node.command, next);
    next = Math.max(next, index + 1);
    return ran.includes(index) ? { ...node, hasRun: true } : node;
  });
}

export function withMentions(text: readonly Rich[], mentions: readonly Mention[]): Rich[] {
  return text.map((node) => {
    if (typeof node === 'string' || 'command' in node) return node;
    if (node.tag !== 'code') return { ...node, children: withMentions(node.children, mentions) };
    const mention = mentions.find(({ word }) => word === textOf(node.children));
    return mention ? { ...node, things: mention.keys } : node;
  });
}

/** Marks the first mention of each term outside code and links. @param open  the terms that are not marked yet; it loses those that are found */
export function withTerms(text: readonly Rich[], open: Set<string>): Rich[] {
  return text.flatMap((node) => {
    if (typeof node === 'string') return markedWords(node, open);
    if ('command' in node || ['a', 'code', 'pre'].includes(node.tag)) return node;
    return { ...node, children: withTerms(node.children, open) };
  });
}

function markedWords(text: string, open: Set<string>): Rich[] {
  for (const term of open) {
    const found = findTerm(text, term);
    if (!found) continue;
    open.delete(term);
    return [
      ...markedWords(text.slice(0, found.start), open),
      { tag: 'span', children: [text.slice(found.start, found.end)], use: { kind: 'term', term } },
      ...markedWords(text.slice(found.end), open),
    ];
  }
  return [text];
}
