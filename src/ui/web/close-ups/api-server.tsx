/** Draws the gates as columns, and each request as a line that runs through them until it is stopped or stored. */
import { type ApiServerCloseUp, type RequestRow, userGate } from '../../tutor/close-ups/api-server/data.ts';
import { Sign, variables } from './shapes.tsx';

/** The rows that fit beside a lesson. */
const compactRows = 3;

export function ApiServer({ servers, gates, rows, lit, whenEmpty }: ApiServerCloseUp) {
  return (
    <div className="cu-gates">
      <div className="cu-gates-head">
        <p className="cu-gates-label">
          <b>API server</b>
          {servers.map(({ host, health, text }) => (
            <small key={host}>
              <Sign health={health} />
              {host} {text}
            </small>
          ))}
        </p>
        {gates.map(({ name, term }, index) => (
          <span key={name} aria-current={index === lit ? 'step' : undefined}>
            <b>{name}</b>
            <small>{term}</small>
          </span>
        ))}
      </div>
      {rows.length === 0 && <small>{whenEmpty}</small>}
      {rows.map((row) => (
        <Row key={row.id} row={row} gatesLeft={gates.length - row.marks.length} />
      ))}
    </div>
  );
}

function Row({ row, gatesLeft }: { readonly row: RequestRow; readonly gatesLeft: number }) {
  const { rank, verb, kinds, name, count, user, server, marks, end, detail } = row;
  const weight = rank === 0 ? ' cu-gates-main' : rank < compactRows ? '' : ' cu-gates-older';
  return (
    <div className={`cu-gates-row ${end.health}${weight}`}>
      <p className="cu-gates-label">
        {verb} {kinds[0]} {name} {count > 1 && <small>×{count}</small>}
      </p>
      {marks.map((mark, index) => (
        <span key={index} className="cu-gates-wire">
          {mark !== 'skipped' && (
            <i className="cu-sign good" aria-hidden="true" data-sign={mark === 'changed' ? '+' : '✓'} />
          )}
          {index === 0 && server !== '' && <small>{server}</small>}
          {index === userGate && <small>{user}</small>}
        </span>
      ))}
      <b className="cu-gates-end" style={variables({ '--span': gatesLeft })}>
        {end.sign} {gatesLeft > 1 || end.health !== 'broken' ? end.texts[0] : end.texts.at(-1)}
      </b>
      {rank === 0 && detail !== '' && <p className="cu-gates-detail">{detail}</p>}
    </div>
  );
}
