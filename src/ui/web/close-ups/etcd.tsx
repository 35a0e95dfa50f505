/** Draws etcd's members in a ring, beside their logs and the newest entries. */
import type { ReactNode } from 'react';
import {
  type Column,
  captionsOf,
  committedColumns,
  marksOf,
  waitingColumn,
} from '../../tutor/close-ups/etcd/columns.ts';
import type { EntryState, EtcdCloseUp, Member, Wire } from '../../tutor/close-ups/etcd/data.ts';
import { Sign, signs } from './shapes.tsx';

interface Point {
  readonly x: number;
  readonly y: number;
}

const width = 320;
const columnsShown = 6;
const entriesNamed = 5;
const signalSigns = { sends: '→', gets: '←', misses: '✗' };

export function Etcd(etcd: EtcdCloseUp) {
  return (
    etcd.members.length > 0 && (
      <div className="cu-etcd">
        <Ring {...etcd} />
        <Logs {...etcd} />
      </div>
    )
  );
}

function Ring({ members, wires, majority, headline }: EtcdCloseUp) {
  const count = members.length;
  const radius = count > 3 ? 24 : 30;
  const centre = { x: width / 2, y: count < 3 ? 45 : count === 3 ? 180 : 160 };
  const reach = count === 1 ? 0 : count === 3 ? 112 : 96;
  const places = members.map((_, at): Point => {
    const angle = 2 * Math.PI * (at / count - (count === 2 ? 0.25 : 0));
    return { x: centre.x + reach * Math.sin(angle), y: centre.y - reach * Math.cos(angle) };
  });
  // Only a triangle has no wires across its middle.
  const meterY = count === 3 ? centre.y + 8 : centre.y + (count < 3 ? 95 : 180);
  const height = count === 3 ? 304 : meterY + 26;
  return (
    <svg className="cu-ring" viewBox={`0 0 ${width} ${height}`} role="img" aria-label={headline.text}>
      {wires.map((wire) => {
        const [from, to] = [places[wire.from], places[wire.to]];
        return (
          from &&
          to && <WireView key={`${wire.from} ${wire.to}`} state={wire.state} from={from} to={to} gap={radius + 5} />
        );
      })}
      <g className={`cu-majority ${majority.health}`} transform={`translate(${centre.x} ${meterY})`}>
        <text y={4}>{majority.text}</text>
        <text y={21} className="cu-small">
          {majority.rule}
        </text>
      </g>
      {members.map((member, at) => {
        const place = places[at] ?? centre;
        return (
          <MemberView
            key={member.name}
            member={member}
            place={place}
            radius={radius}
            isUpper={count > 2 && place.y < centre.y - 5}
          />
        );
      })}
    </svg>
  );
}

function WireView({
  state,
  from,
  to,
  gap,
}: {
  readonly state: Wire['state'];
  readonly from: Point;
  readonly to: Point;
  readonly gap: number;
}) {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  const end = length - gap;
  return (
    <g className={`cu-wire cu-${state}`} transform={`translate(${from.x} ${from.y}) rotate(${degrees})`}>
      <path
        className="cu-line"
        d={state === 'cut' ? `M${gap} 0H${length / 2 - 12}M${length / 2 + 12} 0H${end}` : `M${gap} 0H${end}`}
      />
      {state === 'cut' && <path d={`M${length / 2 - 6} -6l12 12m0 -12l-12 12`} />}
      {(state === 'leads' || state === 'vote') && <path d={`M${end - 7} -6l7 6l-7 6`} />}
    </g>
  );
}

function MemberView(props: {
  readonly member: Member;
  readonly place: Point;
  readonly radius: number;
  readonly isUpper: boolean;
}) {
  const { member, place, radius, isUpper } = props;
  const { name, health, isLeader, role, term, vote } = member;
  const y = isUpper ? -radius - 24 : radius + 20;
  const isSmall = radius < 30;
  return (
    <g className={`cu-member ${health}${isLeader ? ' cu-leader' : ''}`} transform={`translate(${place.x} ${place.y})`}>
      <circle className="cu-halo" r={radius + 4} />
      <circle r={radius} />
      <text className="cu-name" y={4.5}>
        {name}
      </text>
      <text className="cu-role" y={y}>
        {isLeader ? '◆ ' : health !== 'good' && `${signs[health]} `}
        {role}
      </text>
      <text className="cu-small" y={y + 14}>
        {(isSmall ? [health === 'working' ? vote : term] : [term, vote]).filter(Boolean).join(' · ')}
      </text>
    </g>
  );
}

function Logs(etcd: EtcdCloseUp) {
  const { title, members, majority, obstacle, legend, revisions } = etcd;
  const columns = committedColumns(etcd, ({ length }) => length <= columnsShown);
  const waiting = waitingColumn(etcd);
  const captions = captionsOf(etcd).slice(0, entriesNamed);
  const strip = (content: (column: Column) => ReactNode) => (
    <div className="cu-log-strip" aria-hidden="true">
      {columns.map((column) => (
        <span key={column.from} className={column.from === captions[0]?.index ? 'cu-log-named' : undefined}>
          {content(column)}
        </span>
      ))}
      <span className="cu-log-waiting">{waiting && content(waiting)}</span>
    </div>
  );
  return (
    <div className="cu-raft">
      <div className="cu-log">
        <b>{title}</b>
        {strip(({ label }) => label)}
        <span className={majority.health}>{majority.brief}</span>
      </div>
      {members.map((member) => (
        <LogRow key={member.name} member={member}>
          {strip((column) =>
            marksOf(member, column).map((state, at) => <Mark key={at} state={state} isRun={column.isRun} />),
          )}
        </LogRow>
      ))}
      {obstacle && (
        <p className={`cu-note ${obstacle.health}`}>
          <Sign health={obstacle.health} />
          {obstacle.text}
        </p>
      )}
      <ol className="cu-entries">
        {captions.map(({ index, state, what, status }) => (
          <li key={`${index} ${state}`}>
            <Mark state={state} /> <b>{index}</b> {what} <small>{status}</small>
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
          <Mark state="committed" isRun /> {legend.run}
        </span>
      </p>
      <p className={members.length > 1 ? 'cu-revisions cu-aside' : 'cu-revisions'}>
        {revisions.title}
        {revisions.spans.map(({ end, kind, label }) => (
          <span key={kind} data-kind={kind}>
            <small>{label}</small> <b>{end}</b>
          </span>
        ))}
      </p>
    </div>
  );
}

function LogRow({ member, children }: { readonly member: Member; readonly children: ReactNode }) {
  const { name, health, isLeader, isLit, role, remark, signal } = member;
  return (
    <div className={isLit ? 'cu-log cu-log-lit' : 'cu-log'}>
      <span className={isLeader ? 'cu-log-leader' : health}>
        {isLeader ? '◆' : signs[health]} <b>{name}</b> {role}
      </span>
      {children}
      <span className={remark.health === 'good' ? 'off' : remark.health}>
        <i className="cu-log-signal" aria-hidden="true" data-sign={signal && signalSigns[signal]} />
        {remark.text}
      </span>
    </div>
  );
}

function Mark({ state, isRun = false }: { readonly state: EntryState; readonly isRun?: boolean }) {
  return (
    <i className={`cu-log-mark cu-${state}${isRun ? ' cu-log-run' : ''}`} data-sign={state === 'conflict' ? '✗' : ''} />
  );
}
