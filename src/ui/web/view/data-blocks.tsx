/** Draws the general blocks of data. */
import { Fragment, type ReactNode } from 'react';
import type { Cell, DataBlock, Span, TreeItem } from '../../tutor/blocks/data-blocks.ts';
import { Control } from './controls.tsx';

export function DataBlockView({ block }: { readonly block: DataBlock }) {
  switch (block.kind) {
    case 'line':
      return <p className="data">{spans(block.text)}</p>;
    case 'subtitle':
      return <h3 className="data">{spans(block.text)}</h3>;
    case 'table':
      return <Table {...block} />;
    case 'definitions':
      return (
        <dl className="data">
          {block.entries.map(([name, value], index) => (
            <div key={index}>
              <dt>{spans(name)}</dt>
              <dd>{spans(value)}</dd>
            </div>
          ))}
        </dl>
      );
    case 'tree':
      return <Tree items={block.items} className="data" />;
    case 'code':
      return (
        <pre className="data">
          {block.lines.map((line, index) => (
            <code key={index}>{spans(line, '')}</code>
          ))}
        </pre>
      );
    case 'disclosure':
      return (
        <details className="data" open={block.isOpen}>
          <summary>{spans(block.summary)}</summary>
          {block.blocks.map((inner, index) => (
            <DataBlockView key={index} block={inner} />
          ))}
        </details>
      );
  }
}

function Table({ head, rows }: Extract<DataBlock, { kind: 'table' }>) {
  if (rows.length === 0) return null;
  return (
    <table className="data" data-columns={head.length}>
      <thead>
        <tr>
          {head.map((name, index) => (
            <th key={index}>{name}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row, index) => (
          <tr key={index}>
            {row.map((cell, column) => (
              <td key={column}>{spans(cell)}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function Tree({ className, items }: { readonly className?: string; readonly items: readonly TreeItem[] }) {
  return (
    <ul className={className}>
      {items.map(({ children, label }, index) => (
        <li key={index}>
          <div>{spans(label)}</div>
          {children.length > 0 && <Tree items={children} />}
        </li>
      ))}
    </ul>
  );
}

function spans(cell: Cell, between = ' '): ReactNode {
  return cell.map((span, index) => (
    <Fragment key={index}>
      {index > 0 && between}
      {spanOf(span)}
    </Fragment>
  ));
}

function spanOf({ action, share, style, text }: Span): ReactNode {
  if (action) return <Control action={action}>{text}</Control>;
  if (!style) return text;
  return (
    <span className={style}>
      {share !== undefined && <progress value={share} aria-hidden="true" />}
      {text}
    </span>
  );
}
