/** Draws a packet's way: from the caller through the chains, then along one DNAT rule to a pod. A dot travels the latest request's branch once. */
import { STRIP_SIGNS } from '../../../lessons/texts/strip-block.ts';
import {
  type ActingPart,
  type Branch,
  fewer,
  hasReached,
  type PacketCloseUp,
  type PacketWay,
} from '../../tutor/close-ups/packet/data.ts';
import { More, Opener, Sign } from './shapes.tsx';

const mostRows = 5;

export function Packet({ proxy, way }: PacketCloseUp) {
  if (!way || !proxy) return null;
  const { addresses, age, caller, chains, finding, request, table } = way;
  return (
    <div className={`cu-packet ${request?.health ?? 'off'}`}>
      <p className="cu-packet-ends">
        <b className={`cu-packet-caller${acts(way, 'caller')}`}>{caller}</b>
        <code>→ {addresses.join(' → ')}</code>
        {request?.text && (
          <b className="cu-packet-state cu-lit">
            <Sign health={request.health} />
            {request.text}
          </b>
        )}
        <small className={acts(way, 'rules')}>{age ? `${table}, ${age}` : table}</small>
      </p>
      <ol className="cu-packet-chains">
        {chains.map(({ name, kind, service }, at) => (
          <li key={name} className={hasReached(way, at) ? 'cu-packet-passed' : undefined}>
            <code title={name} className={acts(way, at)}>
              {kind} <b>{service}</b>
            </code>
          </li>
        ))}
      </ol>
      <Rules way={way} />
      <p className="cu-packet-ends">
        <b className={acts(way, 'proxy')}>{proxy.name}</b>
        <span className={`cu-packet-state ${proxy.health}`}>
          <Sign health={proxy.health} />
          {proxy.text}
        </span>
        <small className={`cu-packet-state ${finding.health === 'good' ? 'off' : finding.health}${acts(way, 'api')}`}>
          {finding.text}
        </small>
      </p>
    </div>
  );
}

function acts({ acting }: PacketWay, part: ActingPart): string {
  return acting === part ? ' cu-packet-acts' : '';
}

function Rules({ way }: { readonly way: PacketWay }) {
  const { end } = way;
  const rules = fewer(way.branches, way.branches.items.length > mostRows ? mostRows - 1 : mostRows);
  const others = fewer(way.unreached, Math.max(1, mostRows - 1 - rules.items.length));
  const isChosen = hasReached(way, 'chance');
  const lastClass =
    isChosen && !rules.items.some(({ isLit }) => isLit) ? 'cu-packet-rule cu-packet-passed' : 'cu-packet-rule';
  return (
    <ol className="cu-packet-rules">
      {end && (
        <li className={lastClass}>
          <p>
            <b className={`cu-packet-state ${end.health}`}>
              <Sign health={end.health} />
              {end.text}
            </b>
            <small>{end.about}</small>
          </p>
        </li>
      )}
      {rules.items.map((branch, at) => (
        <Row key={at} way={way} branch={branch} isTaken={isChosen && branch.isLit} />
      ))}
      {rules.more > 0 && (
        <li className={lastClass}>
          <p>
            <small>
              {rules.more} {way.moreRules}
            </small>
          </p>
        </li>
      )}
      {others.items.map((branch) => (
        <Row key={branch.target} way={way} branch={branch} isTaken={false} />
      ))}
      {others.more > 0 && (
        <li>
          <More of={others} />
        </li>
      )}
    </ol>
  );
}

function Row({
  way,
  branch,
  isTaken,
}: {
  readonly way: PacketWay;
  readonly branch: Branch;
  readonly isTaken: boolean;
}) {
  const { chain, chance, node, pod, remark, share, state, target, visits } = branch;
  const hasRule = state === 'current' || state === 'stale';
  return (
    <li
      className={`${hasRule ? 'cu-packet-rule' : 'cu-packet-unreached'}${isTaken ? ' cu-packet-passed' : ''}`}
      data-state={state}
    >
      <span className="cu-packet-wire">
        {isTaken && way.acting === undefined && <i key={way.request?.id} />}
        {hasRule && (
          <b title={share} className={isTaken ? acts(way, 'chance') : undefined}>
            {chance}
          </b>
        )}
        <code title={chain} className={isTaken ? acts(way, 'target') : undefined}>
          {hasRule && 'DNAT '}
          {target}
        </code>
      </span>
      <Opener id={pod.id} className={`cu-packet-state ${pod.health}`}>
        <Sign health={pod.health} />
        <code title={node}>{pod.label}</code>
      </Opener>
      <span className="cu-packet-visits">
        <span aria-hidden="true">
          {visits.map((visit, at) => (
            <i key={at} className={visit === 'ok' ? 'good' : 'broken'}>
              {STRIP_SIGNS[visit]}
            </i>
          ))}
        </span>
        {remark && <small className={`cu-packet-state ${remark.health}`}>{remark.text}</small>}
      </span>
    </li>
  );
}
