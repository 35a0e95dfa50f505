/** Draws a track through the stations for each pod, and the node's Lease below them. */
import {
  type KubeletCloseUp,
  type NodeFact,
  otherPods,
  type PodRow,
  shownPods,
} from '../../tutor/close-ups/kubelet/data.ts';
import { Sign, signs } from './shapes.tsx';

/** The style sheet hides the others beside a lesson. */
const compactPods = 3;

export function Kubelet({ title, stations, pods, outages, heartbeat }: KubeletCloseUp) {
  return (
    <div className="cu-kubelet">
      <div className="cu-pod-row">
        <b>{title}</b>
        <ol className="cu-stations">
          {stations.map((name) => (
            <li key={name}>{name}</li>
          ))}
        </ol>
      </div>
      {shownPods(pods, pods.items.length).map((pod) => (
        <Row key={pod.uid} pod={pod} stations={stations} rank={pods.items.indexOf(pod)} />
      ))}
      <div className="cu-heartbeat">
        <Facts facts={outages} />
        <Facts facts={heartbeat} className="cu-follows" />
        <small className="cu-in-full">{otherPods(pods, pods.items.length)}</small>
        <small className="cu-in-compact">{otherPods(pods, compactPods)}</small>
      </div>
    </div>
  );
}

function Facts({ facts, className = '' }: { readonly facts: readonly NodeFact[]; readonly className?: string }) {
  return facts.map(({ health, text, isLit }, at) => (
    <span key={at} className={`${health} ${className}`} aria-current={isLit}>
      <Sign health={health} />
      {text}
    </span>
  ));
}

function Row({
  pod,
  stations,
  rank,
}: {
  readonly pod: PodRow;
  readonly stations: readonly string[];
  readonly rank: number;
}) {
  const { name, shortName, track, health, label, facts, why, isLit } = pod;
  return (
    <div className={`cu-pod-row ${health}${rank < compactPods ? '' : ' cu-in-full'}`} aria-current={isLit}>
      <code title={name}>{shortName}</code>
      <ol className="cu-track">
        {stations.map((station, at) => (
          <li
            key={station}
            aria-label={station}
            data-mark={track[at]}
            aria-current={at === track.length ? 'step' : undefined}
          >
            <i aria-hidden="true" data-sign={at === track.length ? signs[health] : track[at] === 'passed' ? '✓' : ''} />
          </li>
        ))}
      </ol>
      <span>
        <b>{label}</b> <small>{facts.join(' · ')}</small>
      </span>
      {why.length > 0 && <p className={rank > 0 && health === 'good' ? 'cu-in-full' : undefined}>{why.join(' · ')}</p>}
      {rank === 0 && <Details {...pod} />}
    </div>
  );
}

function Details({ message, backOff, containers }: PodRow) {
  return (
    <div className="cu-containers">
      {message !== '' && <code>{message}</code>}
      {backOff && (
        <p className="cu-back-off">
          <b>Back-off</b>
          {backOff.steps.map((step, at) => (
            <span key={step} aria-current={at === backOff.at}>
              {step}
            </span>
          ))}
        </p>
      )}
      {containers.map(({ name, state, facts }) => (
        <p key={name}>
          <Sign health={state.health} />
          <b>{name}</b>
          {state.text}
          <small>{facts.join(' · ')}</small>
        </p>
      ))}
    </div>
  );
}
