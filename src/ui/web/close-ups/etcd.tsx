/** Draws etcd's members in a ring, beside their logs and the newest entries. */
import type { EtcdCloseUp, Member, Wire } from '../../tutor/close-ups/etcd/data.ts';
import { notableEntries } from '../../tutor/close-ups/etcd/notable-entries.ts';
import { signs, variables } from './shapes.tsx';

interface Point {
  readonly x: number;
  readonly y: number;
}

const width = 320;
const cellsShown = 12;
const entriesNamed = 5;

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

function Logs({ members, entries, legend, logTitle }: EtcdCloseUp) {
  const first = Math.max(0, entries.length - cellsShown);
  const named = notableEntries(entries, entriesNamed);
  const hasConflict = members.some(({ cells }) => cells.some(({ state }) => state === 'conflict'));
  return (
    <div className="cu-logs" style={variables({ '--cells': cellsShown })}>
      <p className="cu-title">
        {logTitle} · {legend.term}
      </p>
      {members.map(({ name, cells, committed, progress }) => (
        <div key={name} className="cu-log">
          <b>{name}</b>
          <span className={progress.health === 'good' ? 'off' : progress.health}>{progress.text}</span>
          <div aria-hidden="true">
            {cells.slice(first).map(({ state, term }, at) => (
              <i
                key={entries[first + at]?.index}
                className={`cu-cell cu-${state}${entries[first + at]?.isRoutine ? ' cu-routine' : ''}`}
                style={variables({ '--at': at })}
                data-sign={state === 'conflict' ? '✗' : term || ''}
              />
            ))}
            {committed > first && <i className="cu-commit" style={variables({ '--at': committed - first })} />}
          </div>
        </div>
      ))}
      <p className="cu-legend">
        {(['committed', 'routine', 'written', 'conflict', 'commit'] as const).map(
          (state) =>
            (state !== 'conflict' || hasConflict) && (
              <span key={state}>
                <i className={`cu-key cu-${state}`} />
                {legend[state]}
              </span>
            ),
        )}
      </p>
      <ol className="cu-entries">
        {named.map((at) => (
          <li key={entries[at]?.index} className={entries[at]?.isRoutine ? 'cu-routine' : undefined}>
            <span>{entries[at]?.index}</span> {entries[at]?.what}
          </li>
        ))}
      </ol>
    </div>
  );
}
