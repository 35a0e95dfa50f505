/** Draws the stations of a pod's start as a track, on which the pod moves. */
import type { KubeletCloseUp } from '../../tutor/close-ups/kubelet/data.ts';
import { Pod, Sign, signs, variables } from './shapes.tsx';

export function Kubelet({ pod, stations, at, obstacle, backOff, containers }: KubeletCloseUp) {
  return (
    <div
      className={`cu-kubelet ${pod?.health ?? 'off'}`}
      style={variables({ '--at': at, '--stations': stations.length })}
    >
      <div className="cu-track">
        {pod && (
          <div className="cu-token">
            <Pod pod={pod} />
          </div>
        )}
        <ol>
          {stations.map(({ name, detail, state }) => (
            <li key={name} className={`cu-${state}`} aria-current={state === 'here' ? 'step' : undefined}>
              <i
                aria-hidden="true"
                data-sign={state === 'passed' ? '✓' : state === 'here' && pod ? signs[pod.health] : ''}
              />
              <b>{name}</b>
              <small>{detail}</small>
            </li>
          ))}
        </ol>
      </div>
      {obstacle && (
        <div className="cu-obstacle">
          <b>{obstacle.reason}</b>
          <code>{obstacle.message}</code>
          {backOff && (
            <p className="cu-back-off">
              <b>{backOff.title}</b>
              {backOff.steps.map((step, index) => (
                <span
                  key={step}
                  className={index < backOff.at ? 'cu-passed' : undefined}
                  aria-current={index === backOff.at}
                >
                  {step}
                </span>
              ))}
              <b>{backOff.next}</b>
            </p>
          )}
        </div>
      )}
      <ul className="cu-containers">
        {containers.map(({ name, state, facts }) => (
          <li key={name} className={state.health}>
            <Sign health={state.health} />
            <b>{name}</b>
            <span>{state.text}</span>
            <small>{facts}</small>
          </li>
        ))}
      </ul>
    </div>
  );
}
