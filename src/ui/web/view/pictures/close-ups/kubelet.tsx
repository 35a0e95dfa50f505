/** Draws what the API server believes beside what the node really has: its kubelet, its runtime, and a track through the stations for each pod. */
import type { ReactNode } from 'react';
import {
  type Daemon,
  type KubeletCloseUp,
  leadingPods,
  otherPods,
  type Place,
  type PodRow,
  shownPods,
} from '../../../../pictures/close-ups/kubelet/data.ts';
import { buttonOf } from '../../../../pictures/controls/control.ts';
import { ControlsAt, TouchButton, useControls } from '../picture-controls.tsx';
import { Sign, signs } from './shapes.tsx';

/** The style sheet hides the others on the narrow canvas. */
const narrowPods = 2;

const at = (place: Place) => ({ 'data-place': place });

export function Kubelet(closeUp: KubeletCloseUp) {
  const { hasManifests, heartbeat, host, isConnected, kubelet, machine, pods, runtime, stations } = closeUp;
  const [first] = pods.items;
  return (
    <div className="cu-kubelet">
      <div className="cu-kubelet-api">
        <b>API server</b>
        <p {...at('api')}>
          {heartbeat.map(({ health, text, isLit }, index) => (
            <span key={index} className={health} aria-current={isLit}>
              <Sign health={health} />
              {text}
            </span>
          ))}
        </p>
      </div>
      <div className={`cu-kubelet-node ${machine.health}`}>
        <p className="cu-kubelet-name">
          <b {...at('node')}>{host}</b>
          {machine.text && <small>{machine.text}</small>}
          <ControlsAt at={host} />
        </p>
        <div className="cu-daemons">
          <Wire className="cu-to-api" isCut={!isConnected} />
          <DaemonBox place="kubelet" state={kubelet}>
            <ControlsAt at={`${host}/kubelet`} />
          </DaemonBox>
          <Wire className="cu-to-runtime" isCut={kubelet.health === 'broken' || runtime.health === 'broken'} />
          <DaemonBox place="runtime" state={runtime} />
        </div>
        <code className="cu-manifests" hidden={!hasManifests} {...at('manifests')}>
          manifests/
        </code>
        <ol className="cu-stations">
          {stations.map((name) => (
            <li key={name}>{name}</li>
          ))}
        </ol>
        <div className="cu-pod-rows">
          {shownPods(pods, pods.items.length).map((pod) => (
            <Row key={pod.uid} pod={pod} closeUp={closeUp} />
          ))}
        </div>
        {first && <Details {...first} />}
        <small className="cu-other-pods">
          <span data-of="all">{otherPods(pods, pods.items.length)}</span>
          <span data-of="wide">{otherPods(pods, leadingPods)}</span>
          <span data-of="narrow">{otherPods(pods, narrowPods)}</span>
        </small>
      </div>
    </div>
  );
}

function Wire({ className, isCut }: { readonly className: string; readonly isCut: boolean }) {
  return <i className={`cu-kubelet-wire ${className}`} aria-hidden="true" data-sign={isCut ? '✗' : undefined} />;
}

interface DaemonProps {
  readonly place: Place;
  readonly state: Daemon;
  readonly children?: ReactNode;
}

function DaemonBox({ children, place, state }: DaemonProps) {
  return (
    <div className={`cu-daemon ${state.health}`} {...at(place)}>
      <p>
        <b>{state.name}</b>
        <small>{state.text}</small>
      </p>
      {children}
    </div>
  );
}

function Row({ pod, closeUp: { pods, stations, stop } }: { readonly pod: PodRow; readonly closeUp: KubeletCloseUp }) {
  const { id, uid, name, shortName, stored, track, health, label, facts, why, isLit } = pod;
  const rank = pods.items.indexOf(pod);
  const stopping = useControls().find((control) => control.at === `container/${uid}`);
  return (
    <div
      className={`cu-pod-row ${health}`}
      data-from={rank < narrowPods ? 'narrow' : rank < leadingPods ? 'wide' : 'all'}
      aria-current={isLit}
    >
      <p className="cu-pod-state">
        <code title={name}>{shortName}</code> <b>{label}</b> <small>{facts.join(' · ')}</small>
      </p>
      <div className={`cu-stored ${stored.health}`}>
        <p>
          <code>{shortName}</code>
          <small>{stored.text}</small>
        </p>
        <ControlsAt at={id} />
      </div>
      <ol className="cu-track">
        {stations.map((station, index) => (
          <li
            key={station}
            aria-label={station}
            data-mark={track[index]}
            aria-current={index === track.length ? 'step' : undefined}
          >
            <i
              aria-hidden="true"
              data-sign={index === track.length ? signs[health] : track[index] === 'passed' ? '✓' : ''}
              {...(isLit && index === track.length && at('pod'))}
            />
          </li>
        ))}
      </ol>
      {stopping?.kind === 'send' && (
        <TouchButton className="pc-send cu-stop" touch={buttonOf(stopping)}>
          {stop}
        </TouchButton>
      )}
      <p className="cu-why">{why.join(' · ')}</p>
    </div>
  );
}

function Details({ message, backOff, containers, shortName }: PodRow) {
  return (
    <div className="cu-containers">
      <code>{message === '' ? shortName : `${shortName}: ${message}`}</code>
      {backOff && (
        <p className="cu-back-off">
          <b>Back-off</b>
          {backOff.steps.map((step, index) => (
            <span key={step} aria-current={index === backOff.at}>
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
