/** Paints blocks as HTML. */
import { Fragment, type ReactNode } from 'react';
import { type DataBlock, matrixAsList, type Table, type TreeItem } from '../../../words/data-blocks.ts';
import type { Cell, Span } from '../../../words/spans.ts';
import { Control } from '../parts/controls.tsx';

export function DataBlockView({ block }: { readonly block: DataBlock }): ReactNode {
  switch (block.kind) {
    case 'line':
      return paragraph(block.text);
    case 'subtitle':
      return <h3 className="data">{spans(block.text)}</h3>;
    case 'table':
      return <TableView {...block} />;
    case 'definitions':
      return (
        <dl className="data">
          {block.rows.map(({ cells: [name = [], value = []], details }, index) => (
            <div key={index}>
              <dt>{spans(name)}</dt>
              <dd>{withDetails(value, details)}</dd>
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
          {nested(block.blocks)}
        </details>
      );
    case 'matrix':
      return nested(matrixAsList(block));
  }
}

function nested(blocks: readonly DataBlock[]): ReactNode {
  return blocks.map((block, index) => <DataBlockView key={index} block={block} />);
}

function paragraph(cell: Cell = []): ReactNode {
  return cell.length > 0 && <p className="data">{spans(cell)}</p>;
}

function TableView({ caption, growsAtEnd, head, legend, rows }: Table) {
  if (rows.length === 0) return paragraph(caption);
  return (
    <>
      {paragraph(caption)}
      {paragraph(legend)}
      <table className="data" data-columns={head.length}>
        <thead>
          <tr>
            {head.map((name, index) => (
              <th key={index}>{name}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {(growsAtEnd ? [...rows].reverse() : rows).map(({ cells, details }, index) => (
            <tr key={index}>
              {cells.map((cell, column) => (
                <td key={column}>{withDetails(cell, column === cells.length - 1 ? details : [])}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}

function Tree({ className, items }: { readonly className?: string; readonly items: readonly TreeItem[] }) {
  return (
    <ul className={className}>
      {items.map(({ children, details, label }, index) => (
        <li key={index}>
          <div>{withDetails(label, details)}</div>
          {children.length > 0 && <Tree items={children} />}
        </li>
      ))}
    </ul>
  );
}

function withDetails(cell: Cell, details: readonly Cell[]): ReactNode {
  return (
    <>
      {spans(cell)}
      {details.map((detail, index) => (
        <div key={index}>{spans(detail)}</div>
      ))}
    </>
  );
}

export function spans(cell: Cell, between = ' '): ReactNode {
  return cell.map((span, index) => (
    <Fragment key={index}>
      {index > 0 && between}
      {spanOf(span)}
    </Fragment>
  ));
}

function spanOf({ action, share, sign, text, tone }: Span): ReactNode {
  const words = sign === undefined ? text : `${sign}\u00a0${text}`;
  if (action) return <Control action={action}>{words}</Control>;
  if (!tone) return words;
  return (
    <span className={tone}>
      {share !== undefined && <progress value={share} aria-hidden="true" />}
      {words}
    </span>
  );
}
