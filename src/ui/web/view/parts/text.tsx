/** Prose, and text with a terminal's colours. */
import { createElement, type ReactNode } from 'react';
import type { Verdict } from '../../frame/frame.ts';
import { type Rich, textOf } from '../../frame/rich.ts';
import { isSelecting, UsableCode } from './code.tsx';
import { withWholeFlags } from './flags.tsx';
import { useHost, useWords } from './host.ts';
import { PointingCode } from './pointing-code.tsx';

export function rich(nodes: readonly Rich[]): ReactNode[] {
  return nodes.map((node, key) => {
    if (typeof node === 'string') return node;
    if ('command' in node) return <Command key={key} line={node.command} hasRun={node.hasRun === true} />;
    const children = node.tag === 'code' ? withWholeFlags(textOf(node.children)) : rich(node.children);
    if (node.use)
      return (
        <UsableCode key={key} use={node.use}>
          {children}
        </UsableCode>
      );
    if (node.tag === 'code')
      return (
        <PointingCode key={key} things={node.things}>
          {children}
        </PointingCode>
      );
    return createElement(node.tag, { ...node.attributes, key }, ...children);
  });
}

/** A click runs it; dragging over it selects its text. */
function Command({ hasRun, line }: { readonly line: string; readonly hasRun: boolean }) {
  const { act } = useHost();
  const words = useWords();
  return (
    <button
      type="button"
      className="command"
      data-ran={hasRun || undefined}
      data-long={line.includes('\n') || undefined}
      onClick={({ currentTarget, detail }) => {
        if (isSelecting(currentTarget)) return;
        // After a click, Enter goes on instead of running the command again.
        if (detail > 0) currentTarget.blur();
        act({ kind: 'line', line });
      }}
    >
      <span className="hidden">{words.run} </span>
      <code>
        {line.split(/(\S+)/).map((part, index) => (index % 2 === 0 ? part : <span key={index}>{part}</span>))}
      </code>
    </button>
  );
}

export function VerdictView({ text, tone }: Verdict) {
  return <div className={`verdict prose ${tone}`}>{rich(text)}</div>;
}

/** The codes that each SGR code ends. The style sheet has a class for each code that it shows. */
const ends: Readonly<Record<number, RegExp>> = { 0: /./, 22: /^[12]$/, 23: /^3$/, 24: /^4$/, 27: /^7$/ };
const colour = /^[39]\d$/;

export function coloured(text: string): ReactNode[] {
  let codes: string[] = [];
  return text.split(/\x1b\[([\d;]*)m/).map((part, index) => {
    if (index % 2 === 0)
      return codes.length === 0 || part === '' ? (
        part
      ) : (
        <span key={index} className={codes.map((code) => `sgr-${code}`).join(' ')}>
          {part}
        </span>
      );
    for (const code of part
      .replace(/[34]8;(5;\d+|2(;\d+){3})/g, '39')
      .split(';')
      .map(Number)) {
      const ended = ends[code] ?? (colour.test(`${code}`) ? colour : undefined);
      codes = codes.filter((open) => !ended?.test(open));
      if (!ends[code] && code !== 39) codes.push(`${code}`);
    }
    return null;
  });
}
