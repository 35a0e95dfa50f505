/**
 * Draws a packet's way: from the caller down the chains in the kernel, then along one DNAT rule to a pod. kube-proxy stands beside that way: it gets the
 * EndpointSlice, and writes the rules.
 */
import type { ReactNode } from 'react';
import { STRIP_SIGNS } from '../../../../../lessons/texts/strip-block.ts';
import {
  type ActingPart,
  type Branch,
  findingOf,
  hasReached,
  keptAt,
  type PacketCloseUp,
  type PacketWay,
  type Place,
  placeKey,
  shownBranches,
  type Writer,
} from '../../../../pictures/close-ups/packet/data.ts';
import { ControlsAt, ControlView, useControls } from '../picture-controls.tsx';
import { More, Opener, Sign, variables } from './shapes.tsx';

/** With more rows, the narrow canvas has no room for a finger on each. */
const roomyRows = 4;

const at = (place: Place) => ({ 'data-place': placeKey(place) });

function acts({ acting }: PacketWay, part: ActingPart): string {
  return acting === part ? ' cu-packet-acts' : '';
}

export function Packet({ host, proxy, way }: PacketCloseUp) {
  if (!host) return null;
  if (!way || !proxy)
    return (
      <div className="cu-packet">
        <p className={`cu-packet-machine ${host.isOn ? 'off' : 'broken'}`}>
          {!host.isOn && <Sign health="broken" />}
          <b>{host.name}</b>
          <ControlsAt at={host.name} />
        </p>
      </div>
    );
  const { age, request, table } = way;
  const finding = findingOf(way);
  return (
    <div className={`cu-packet ${request?.health ?? 'off'}`}>
      <Actors host={host.name} proxy={proxy} way={way} />
      <div className={`cu-packet-kernel${acts(way, 'rules')}`}>
        <small>
          <b>kernel · </b>
          {age ? `${table}, ${age}` : table}
        </small>
      </div>
      <Chains way={way} />
      <Rules way={way} />
      <p className={`cu-packet-finding ${finding.health === 'good' ? 'off' : finding.health}`}>{finding.text}</p>
    </div>
  );
}

function Actors({ host, proxy, way }: { readonly host: string; readonly proxy: Writer; readonly way: PacketWay }) {
  const { addresses, caller, endpoints, request, writes } = way;
  const replicas = useControls().find(({ kind }) => kind === 'replicas');
  return (
    <>
      <div className={`cu-packet-card cu-packet-caller${acts(way, 'caller')}`} {...at('caller')}>
        <b>{caller}</b>
        <small className="cu-packet-state cu-lit">
          {request?.text && <Sign health={request.health} />}
          {request?.text}
        </small>
        <ControlsAt at="request" />
      </div>
      <code className={`cu-packet-address${request ? ' cu-packet-passed' : ''}`}>{addresses.join(' → ')}</code>
      <div className={`cu-packet-card cu-packet-proxy ${proxy.health}${acts(way, 'proxy')}`} {...at('proxy')}>
        <b>{proxy.name}</b>
        <small className="cu-packet-state">
          <Sign health={proxy.health} />
          {proxy.text}
        </small>
        <ControlsAt at={`${host}/kube-proxy`} />
      </div>
      <small className="cu-packet-writes" data-cut={writes === ''}>
        {writes || '✗'}
        <i {...at('rules')} />
      </small>
      {endpoints !== '' && (
        <>
          <i className="cu-packet-watch" data-cut={proxy.health !== 'good' && proxy.health !== 'working'} />
          <div className={`cu-packet-card cu-packet-api${acts(way, 'api')}`} {...at('api')}>
            <b>EndpointSlice</b>
            <small>{endpoints}</small>
            {replicas && <ControlView control={replicas} />}
          </div>
        </>
      )}
    </>
  );
}

function Chains({ way }: { readonly way: PacketWay }) {
  return (
    <div className="cu-packet-chains">
      <i {...at('kernel')} />
      <ol className={way.chains.length === 0 && hasReached(way, 'chance') ? 'cu-packet-passed' : undefined}>
        {way.chains.map(({ name, kind, service, isFilter }, index) => (
          <li key={name} className={hasReached(way, index) ? 'cu-packet-passed' : undefined} data-filter={isFilter}>
            <code title={name} className={acts(way, index)} {...at(index)}>
              {isFilter && <small>filter</small>}
              {kind} <b>{service}</b>
            </code>
          </li>
        ))}
      </ol>
    </div>
  );
}

function Rules({ way }: { readonly way: PacketWay }) {
  const { chains, end, moreRules } = way;
  const { rules, others } = shownBranches(way);
  const isChosen = hasReached(way, 'chance');
  const arms = rules.items.map(({ isLit, state }) => ({ isTaken: isChosen && isLit, isStale: state === 'stale' }));
  const hasRest = end !== undefined || rules.more > 0;
  const isRestTaken = isChosen && !arms.some(({ isTaken }) => isTaken);
  if (hasRest) arms.push({ isTaken: isRestTaken, isStale: false });
  const rows = arms.length + others.items.length;
  // The wires leave the last chain, and both columns divide their height evenly.
  const from = chains.length > 0 ? 100 - 50 / chains.length : 50;
  return (
    <>
      <svg className="cu-packet-fan" viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden="true">
        {arms.map(({ isStale, isTaken }, index) => {
          const to = (100 * (index + 0.5)) / rows;
          const className = isTaken ? 'cu-packet-passed' : undefined;
          return (
            <path
              key={index}
              className={className}
              data-stale={isStale}
              d={`M0 ${from}C55 ${from} 35 ${to} 100 ${to}`}
            />
          );
        })}
      </svg>
      <ol className="cu-packet-rules" data-crowded={rows > roomyRows} style={variables({ '--rows': rows })}>
        {rules.items.map((branch, index) => (
          <Row key={index} way={way} branch={branch} isTaken={isChosen && branch.isLit} />
        ))}
        {hasRest && (
          <li className={isRestTaken ? 'cu-packet-passed' : undefined}>
            <p className={`cu-packet-rule cu-packet-end ${end?.health ?? 'off'}`} {...at('end')}>
              {end && (
                <b className="cu-packet-state">
                  <Sign health={end.health} />
                  {end.text}
                </b>
              )}
              <small>{end ? end.about : `${rules.more} ${moreRules}`}</small>
            </p>
          </li>
        )}
        {others.items.map((branch, index) => (
          <Row key={branch.target} way={way} branch={branch} isTaken={false}>
            {index === others.items.length - 1 && <More of={others} />}
          </Row>
        ))}
      </ol>
    </>
  );
}

interface RowProps {
  readonly way: PacketWay;
  readonly branch: Branch;
  readonly isTaken: boolean;
  readonly children?: ReactNode;
}

function Row({ way, branch, isTaken, children }: RowProps) {
  const { chain, chance, isNodeOff, node, pod, remark, share, state, target, visits } = branch;
  const hasRule = state === 'current' || state === 'stale';
  const kept = keptAt(way, branch);
  const marks = isTaken ? acts(way, 'chance') + acts(way, 'target') : '';
  return (
    <li className={isTaken ? 'cu-packet-passed' : undefined} data-state={state} data-kept={kept !== ''}>
      <p className={`cu-packet-rule${marks}`} {...at({ rule: target })}>
        <span>
          {hasRule && <b title={share}>{chance}</b>} {hasRule && <small title={chain}>DNAT</small>}
          {children}
        </span>
        <code>{target}</code>
      </p>
      <span className="cu-packet-wire">{isTaken && way.acting === undefined && <i key={way.request?.id} />}</span>
      <div className={`cu-packet-pod ${pod.health}`} data-gone={pod.isMissing || isNodeOff} {...at({ pod: target })}>
        <Opener id={pod.id} className="cu-packet-state pc-reach">
          <Sign health={pod.health} />
          <code>{pod.label}</code>
        </Opener>
        <span className="cu-packet-visits">
          {remark && <small className={`cu-packet-state ${remark.health}`}>{remark.text}</small>}
          {!remark && kept && <b className="cu-packet-kept">{kept}</b>}
          <span aria-hidden="true">
            {visits.map((visit, index) => (
              <i key={index} className={visit === 'ok' ? 'good' : 'broken'}>
                {STRIP_SIGNS[visit]}
              </i>
            ))}
          </span>
        </span>
        <span className="cu-packet-node">
          <small>{node}</small>
          <ControlsAt at={node} />
        </span>
        <ControlsAt at={pod.id} />
      </div>
    </li>
  );
}
