/** Draws etcd's members as cards in a ring, with their logs, their election timers and their wires. */
import {
  type Column,
  captionsOf,
  committedColumns,
  marksOf,
  waitingColumn,
} from '../../../../pictures/close-ups/etcd/columns.ts';
import type {
  EntryState,
  EtcdCloseUp,
  Majority,
  Member,
  Revisions,
  Wire,
} from '../../../../pictures/close-ups/etcd/data.ts';
import { leaderSign } from '../../../../pictures/scene/signs.ts';
import { ControlsAt } from '../picture-controls.tsx';
import { Sign, signs, variables } from './shapes.tsx';

/** From 0 to 1, across the centres of the outermost cards. */
interface Point {
  readonly x: number;
  readonly y: number;
}

/** The room for a card's committed entries, in cells. A run of entries is narrower than a cell. */
const logRoom = { few: 4.3, many: 3.3, run: 0.6 };
const entriesNamed = 5;
const mostDigits = 4;

export function Etcd(etcd: EtcdCloseUp) {
  const { members, revisions, topic } = etcd;
  if (members.length === 0) return null;
  if (topic === 'revisions') return <History {...revisions} />;
  return (
    <div className="cu-etcd">
      <Ring {...etcd} />
      <Entries {...etcd} />
      <div className={members.length > 1 ? 'cu-raft-aside' : undefined}>
        <History {...revisions} />
      </div>
    </div>
  );
}

function Ring(etcd: EtcdCloseUp) {
  const { members, wires, majority, move, places } = etcd;
  const points = pointsOf(members.length);
  const ends = move ? [move.from, ...move.to].map(({ key }) => key) : [];
  const served = ends.includes('client') ? points[members.findIndex(({ name }) => ends.includes(name))] : undefined;
  const room = members.length > 3 ? logRoom.many : logRoom.few;
  const columns = committedColumns(
    etcd,
    (tried) => tried.reduce((sum, { isRun }) => sum + (isRun ? logRoom.run : 1), 0) <= room,
  );
  const log = { columns, waiting: waitingColumn(etcd), named: captionsOf(etcd)[0]?.index, entries: etcd.entries };
  return (
    <div
      className={move ? 'cu-raft cu-raft-step' : 'cu-raft'}
      data-members={members.length > 3 ? 'many' : members.length}
    >
      <div className="cu-raft-client" data-place="client">
        <small>{places.client}</small>
        <ControlsAt at="client" />
      </div>
      <div className="cu-raft-ring">
        {served && <ClientWire to={served} />}
        {wires.map((wire) => {
          const [from, to] = [points[wire.from], points[wire.to]];
          return from && to && <WireView key={`${wire.from} ${wire.to}`} wire={wire} from={from} to={to} />;
        })}
        {members.map((member, at) => (
          <Card
            key={member.name}
            member={member}
            point={points[at] ?? { x: 0, y: 0 }}
            log={log}
            heartbeat={wires.find(({ state, to }) => state === 'leads' && to === at)?.heartbeat}
          />
        ))}
      </div>
      {members.length === 1 && (
        <small className="cu-raft-disk" data-place="disk">
          {places.disk}
        </small>
      )}
      <Meter {...majority} />
    </div>
  );
}

/** The corners of a regular polygon, stretched to fill the room. */
function pointsOf(count: number): Point[] {
  if (count < 3) return Array.from({ length: count }, (_, at) => ({ x: count === 1 ? 0.5 : at, y: 1 }));
  const corners = Array.from({ length: count }, (_, at) => (2 * Math.PI * at) / count);
  const width = 2 * Math.max(...corners.map(Math.sin));
  const height = 1 - Math.min(...corners.map(Math.cos));
  return corners.map((angle) => ({ x: 0.5 - Math.sin(angle) / width, y: (1 - Math.cos(angle)) / height }));
}

function WireView({
  wire: { heartbeat, state },
  from,
  to,
}: {
  readonly wire: Wire;
  readonly from: Point;
  readonly to: Point;
}) {
  const percent = (share: number) => `${100 * share}%`;
  const ends = variables({ '--x': from.x, '--y': from.y, '--to-x': to.x, '--to-y': to.y });
  return (
    <div className="cu-raft-wire" data-state={state} style={ends} aria-hidden="true">
      <svg aria-hidden="true">
        <line x1={percent(from.x)} y1={percent(from.y)} x2={percent(to.x)} y2={percent(to.y)} />
      </svg>
      {(state === 'cut' || state === 'dead') && <i data-sign="✗" />}
      {heartbeat !== undefined && <span key={heartbeat} className="cu-raft-beat" />}
    </div>
  );
}

/** A client may talk to any member, so its wire is drawn only while it does. */
function ClientWire({ to }: { readonly to: Point }) {
  return (
    <div className="cu-raft-wire" data-state="client" style={variables({ '--x': to.x, '--y': to.y })}>
      <svg aria-hidden="true">
        <line x2="100%" y2="100%" />
      </svg>
    </div>
  );
}

interface Log {
  readonly columns: readonly Column[];
  readonly waiting: Column | undefined;
  /** The index of the entry that the caption names. */
  readonly named: number | undefined;
  readonly entries: EtcdCloseUp['entries'];
}

interface CardProps {
  readonly member: Member;
  readonly point: Point;
  readonly log: Log;
  /** The last heartbeat that it has got. */
  readonly heartbeat: Wire['heartbeat'];
}

function Card({ member, point, log, heartbeat }: CardProps) {
  const { name, host, health, isLeader, isLit, remark, role, term, timer } = member;
  const cell = (column: Column) => <Cell key={column.from} column={column} member={member} log={log} />;
  return (
    <div
      className={`cu-raft-card ${health}${isLeader ? ' cu-raft-leader' : ''}${isLit ? ' cu-raft-lit' : ''}`}
      style={variables({ '--x': point.x, '--y': point.y })}
      data-place={name}
    >
      <Dial member={member} heartbeat={heartbeat} />
      <b>{name}</b>
      <ControlsAt at={host} />
      <span className="cu-raft-role">
        <span>{role}</span> {term !== '' && <span>· {term}</span>}
      </span>
      <div className="cu-raft-log" aria-hidden="true">
        {log.columns.map(cell)}
        <span className="cu-raft-bar" />
        {log.waiting ? cell(log.waiting) : <span className="cu-raft-cell" data-state="absent" />}
      </div>
      <small className={remark.health === 'good' ? 'off' : remark.health}>
        <span>{remark.text}</span>
        {timer && (
          <span>
            <span className="cu-raft-wide">{timer.name}</span> {timer.text}
          </span>
        )}
      </small>
    </div>
  );
}

/** The election timer as a ring that empties, and that each heartbeat fills again. A member without one has its sign there. */
function Dial({ member: { health, isLeader, timer }, heartbeat }: Pick<CardProps, 'heartbeat' | 'member'>) {
  const phase = timer && (timer.left === 0 ? 'out' : timer.left < 1 ? 'running' : 'full');
  return (
    <svg className="cu-raft-dial" viewBox="0 0 40 40" data-timer={phase} aria-hidden="true">
      <circle cx={20} cy={20} r={17} />
      {timer && <circle cx={20} cy={20} r={17} pathLength={1} style={variables({ '--left': timer.left })} />}
      {timer && heartbeat !== undefined && (
        <circle key={heartbeat} className="cu-raft-drain" cx={20} cy={20} r={17} pathLength={1} />
      )}
      {timer ? (
        <path d="M20 11v9l6 4" />
      ) : (
        <text x={20} y={26}>
          {isLeader ? leaderSign : signs[health]}
        </text>
      )}
    </svg>
  );
}

function Cell({ column, log, member }: Pick<CardProps, 'log' | 'member'> & { readonly column: Column }) {
  const marks = marksOf(member, column);
  if (column.isRun)
    return (
      <span className="cu-raft-run">
        {marks.map((state, at) => (
          <Mark key={at} state={state} />
        ))}
      </span>
    );
  const [state] = marks;
  const label = column.label.length > mostDigits ? `…${column.label.slice(1 - mostDigits)}` : column.label;
  const entry = log.entries.find(({ index, state }) => index === column.from && state !== 'conflict');
  return (
    <span className={column.from === log.named ? 'cu-raft-cell cu-raft-named' : 'cu-raft-cell'} data-state={state}>
      {state === 'conflict' ? '✗' : state !== 'absent' && label}
      {entry && (state === 'committed' || state === 'written') && <span className="cu-raft-wide">{entry.term}</span>}
    </span>
  );
}

function Mark({ state }: { readonly state: EntryState }) {
  return <i className="cu-raft-mark" data-state={state} data-sign={state === 'conflict' ? '✗' : ''} />;
}

/** One dot for each voter. The dots before the bar make a majority. */
function Meter({ count, health, needed, text, voters }: Majority) {
  return (
    <p className={`cu-raft-meter ${health}`}>
      <span aria-hidden="true">
        {Array.from({ length: voters }, (_, at) => (
          <i key={at} data-is-counted={at < count} data-is-last={at === needed - 1} />
        ))}
      </span>
      <b>{text}</b>
    </p>
  );
}

function Entries(etcd: EtcdCloseUp) {
  const { legend, obstacle } = etcd;
  return (
    <>
      <ol className="cu-raft-entries">
        {obstacle && (
          <li className={obstacle.health}>
            <Sign health={obstacle.health} /> <b>{obstacle.text}</b>
          </li>
        )}
        {captionsOf(etcd)
          .slice(0, entriesNamed)
          .map(({ index, state, what, status }, at) => (
            <li key={`${index} ${state}`} className={at > 0 ? 'cu-raft-aside' : undefined}>
              <Mark state={state} /> <b>{index}</b> <code>{what}</code> <small>{status}</small>
            </li>
          ))}
      </ol>
      <p className="cu-legend">
        {(['committed', 'written', 'absent', 'conflict'] as const).map((state) => (
          <span key={state}>
            <Mark state={state} /> {legend[state]}
          </span>
        ))}
        <span>
          <span className="cu-raft-run">
            <Mark state="committed" />
            <Mark state="committed" />
          </span>{' '}
          {legend.run}
        </span>
      </p>
    </>
  );
}

/** The spans from left to right, and below them one row for each kind of client, which ends in the span of its revision. */
function History({ readers, spans, title }: Revisions) {
  return (
    <div className="cu-revisions" style={variables({ '--spans': spans.length })}>
      <b>{title}</b>
      {spans.map(({ end, kind, label }) => (
        <p key={kind} data-kind={kind}>
          {label} <b>{end}</b>
        </p>
      ))}
      {readers.map(({ health, name, span, text }) => (
        <div
          key={`${name} ${span}`}
          className={health}
          style={variables({ '--span': spans.findIndex(({ kind }) => kind === span) + 1 })}
        >
          <span>{name}</span>
          <b>
            <Sign health={health} /> {text}
          </b>
        </div>
      ))}
    </div>
  );
}
