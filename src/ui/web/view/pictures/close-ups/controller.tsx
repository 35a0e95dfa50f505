/** Draws a controller's loop, the pods of each set, and its last actions. */
import type { Cell, ControllerCloseUp, Loop } from '../../../../pictures/close-ups/controller/data.ts';
import { ControlsAt, ControlView, useControls } from '../picture-controls.tsx';
import { More, Pod, Sign } from './shapes.tsx';

const actionsShown = 3;
/** With more pods than this, their states are left to the signs. */
const mostWithStates = 12;

export function Controller({ loop, sets, actions, actionsTitle }: ControllerCloseUp) {
  const isCrowded = sets.reduce((all, { pods }) => all + pods.items.length, 0) > mostWithStates;
  return (
    <div className="cu-controller">
      <Ring {...loop} />
      <div className="cu-sets">
        {sets.map(({ name, about, count, isOld, pods }) => (
          <div key={name} className={isOld ? 'cu-set cu-old' : 'cu-set'}>
            <p>
              <b>{name}</b>
              <small>
                {about} · {count}
              </small>
            </p>
            <div className="cu-pods">
              {pods.items.map((pod, at) => (
                <Pod key={pod.id || at} pod={pod} showsState={!isCrowded} />
              ))}
              <More of={pods} />
            </div>
          </div>
        ))}
      </div>
      {actions.length > 0 && (
        <div className="cu-events">
          <p className="cu-title">{actionsTitle}</p>
          <ol className="cu-actions">
            {actions.slice(0, actionsShown).map(({ health, text, when }, at) => (
              <li key={at} className={health}>
                <Sign health={health} />
                <span>{text}</span>
                <small>{when}</small>
              </li>
            ))}
          </ol>
        </div>
      )}
    </div>
  );
}

/** The stations stand in a ring, which the API server closes at the bottom. */
function Ring({ controller, subject, status, stations, api, pods, isHalted, lit }: Loop) {
  const controls = useControls();
  const replicas = controls.find(({ kind }) => kind === 'replicas');
  const switches = controls.filter(({ kind }) => kind === 'switch');
  return (
    <div className={isHalted ? 'cu-loop cu-loop-halted' : 'cu-loop'}>
      <div className="cu-loop-title">
        <b>{controller}</b> <Fact cell={subject} longest={26} /> <Fact cell={status} longest={32} />
        {switches.length > 0 && (
          <span className="cu-loop-switches">
            <small>controller manager</small>
            {switches.map((control) => (
              <ControlView key={control.at} control={control} />
            ))}
          </span>
        )}
      </div>
      {stations.map(({ id, label, caption, lines }) => (
        <div key={id} className="cu-loop-station" data-place={id} aria-current={id === lit ? 'step' : undefined}>
          <p>
            <b>{label}</b> <small>{caption}</small>
          </p>
          {lines.map((line, at) => (
            <Fact key={at} cell={line} longest={id === 'reconcile' ? 17 : 14} />
          ))}
        </div>
      ))}
      <i className="cu-loop-port" data-place="api/watch" />
      <i className="cu-loop-port" data-place="api/write" />
      <div className="cu-loop-api" aria-current={lit === 'api' ? 'step' : undefined}>
        <Fact cell={api} longest={76} />
        {replicas && <ControlView control={replicas} />}
        <div className="cu-pods">
          {pods.items.map((pod, at) => (
            <div key={pod.id || at}>
              <Pod pod={pod} />
              <ControlsAt at={pod.id} />
            </div>
          ))}
          <More of={pods} />
        </div>
      </div>
    </div>
  );
}

function Fact({ cell: { health, texts }, longest }: { readonly cell: Cell; readonly longest: number }) {
  return (
    <span className={`cu-loop-fact ${health}`}>{texts.find(({ length }) => length <= longest) ?? texts.at(-1)}</span>
  );
}
