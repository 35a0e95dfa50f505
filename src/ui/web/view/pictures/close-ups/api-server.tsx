/** Draws the gates as arches on a road, open as far as the newest request has come. Earlier requests are lines below them. */
import {
  type ApiServerCloseUp,
  type GateNames,
  markSigns,
  type RequestRow,
  userGate,
} from '../../../../pictures/close-ups/api-server/data.ts';
import { ControlsAt, ControlView, useControls } from '../picture-controls.tsx';
import { Sign, variables } from './shapes.tsx';

type GateState = 'closed' | 'open' | 'skipped' | 'refuses' | 'waits';

export function ApiServer(closeUp: ApiServerCloseUp) {
  const { servers, gates, rows, lit, storageFault, whenEmpty } = closeUp;
  const [newest, ...earlier] = rows.toReversed();
  const isDown = servers.every(({ health }) => health === 'broken');
  return (
    <div className="cu-gates" data-gates={gates.length}>
      <Programs {...closeUp} />
      <div className={isDown ? 'cu-gates-road cu-gates-down' : 'cu-gates-road'}>
        <i data-place="client" />
        {gates.map((gate, index) => (
          <Gate
            key={gate.key}
            gate={gate}
            index={index}
            row={newest?.isOutdated ? undefined : newest}
            isLit={index === lit}
            fault={index === gates.length - 1 ? storageFault : undefined}
          />
        ))}
      </div>
      <div className={`cu-gates-newest ${newest?.end.health ?? 'off'}`} data-outdated={newest?.isOutdated || undefined}>
        <i data-place="watches" />
        {newest ? (
          <>
            <p>
              <Label row={newest} />
              {newest.end.texts.length > 0 && <End row={newest} text={newest.end.texts[0]} />}
            </p>
            <code>{newest.detail}</code>
          </>
        ) : (
          <p>{whenEmpty}</p>
        )}
      </div>
      <div className="cu-gates-earlier">
        {earlier.map((row) => (
          <Row key={row.id} row={row} gatesLeft={gates.length - row.marks.length} />
        ))}
      </div>
      <Requests />
    </div>
  );
}

function Programs({ servers, storageFault }: ApiServerCloseUp) {
  const hasEtcdSwitch = useControls().some(({ at }) => at === `${servers[0]?.host}/etcd`);
  return (
    <div className="cu-gates-programs">
      <b>API server</b>
      {servers.map(({ host, health, text }) => (
        <span key={host}>
          <Sign health={health} />
          {servers.length > 1 ? host : text}
          <ControlsAt at={`${host}/kube-apiserver`} />
        </span>
      ))}
      {(hasEtcdSwitch || storageFault) && (
        <span className="cu-gates-etcd">
          <b>etcd</b>
          {storageFault && <Sign health="broken" />}
          {storageFault}
          <ControlsAt at={`${servers[0]?.host}/etcd`} />
        </span>
      )}
    </div>
  );
}

function Requests() {
  const controls = useControls();
  return (
    controls.length > 0 && (
      <div className="cu-gates-requests">
        <ControlsAt at="client" />
        {controls
          .filter(({ kind }) => kind === 'replicas')
          .map((control) => (
            <span key={control.at}>
              <b>{control.name}</b>
              <ControlView control={control} />
            </span>
          ))}
      </div>
    )
  );
}

function stateAt(index: number, row: RequestRow | undefined): GateState {
  if (!row || index > row.marks.length) return 'closed';
  if (index < row.marks.length) return row.marks[index] === 'skipped' ? 'skipped' : 'open';
  return row.end.health === 'good' ? 'open' : row.end.health === 'broken' ? 'refuses' : 'waits';
}

function Gate(props: {
  readonly gate: GateNames;
  readonly index: number;
  readonly row: RequestRow | undefined;
  readonly isLit: boolean;
  /** Why it cannot work. */
  readonly fault: string | undefined;
}) {
  const { gate, index, row, isLit, fault } = props;
  const mark = row?.marks[index];
  const sign = mark ? markSigns[mark] : index === row?.marks.length ? row.end.sign : '';
  return (
    <div
      className="cu-gate"
      data-state={stateAt(index, row)}
      data-is-down={fault !== undefined}
      aria-current={isLit ? 'step' : undefined}
    >
      <b>{gate.names[0]}</b>
      <small>{gate.question}</small>
      <span className="cu-gate-arch">
        <span className="cu-gate-bars" />
        {sign !== '' && <i aria-hidden="true" data-sign={sign} />}
      </span>
      <i data-place={gate.key} />
    </div>
  );
}

function Label({ row: { verb, kinds, name, count, marks, server, user } }: { readonly row: RequestRow }) {
  const facts = [count > 1 && `×${count}`, marks.length > userGate && user, server].filter(Boolean);
  return (
    <span className="cu-gates-label">
      {verb} {kinds[0]} {name} <small>{facts.join(' · ')}</small>
    </span>
  );
}

function End({ row: { end }, text }: { readonly row: RequestRow; readonly text: string | undefined }) {
  return (
    <b className="cu-gates-end">
      {end.sign} {text}
    </b>
  );
}

function Row({ row, gatesLeft }: { readonly row: RequestRow; readonly gatesLeft: number }) {
  const { marks, end } = row;
  return (
    <div
      data-gates-left={gatesLeft}
      data-outdated={row.isOutdated || undefined}
      className={`cu-gates-row ${end.health}`}
      style={variables({ '--span': gatesLeft })}
    >
      <Label row={row} />
      {marks.map((mark, index) => (
        <i key={index} aria-hidden="true" data-sign={markSigns[mark]} />
      ))}
      <End row={row} text={end.texts.at(gatesLeft > 2 || end.health !== 'broken' ? 0 : -1)} />
    </div>
  );
}
