/** Draws a controller's sum of wanted minus found, the pods of each set, and its last actions. */
import type { ControllerCloseUp } from '../../tutor/close-ups/controller/data.ts';
import { More, Pod, Sign } from './shapes.tsx';

const actionsShown = 3;
/** With more pods than this, their states are left to the signs. */
const mostWithStates = 12;

export function Controller({ sum, sets, actions, actionsTitle }: ControllerCloseUp) {
  const isCrowded = sets.reduce((all, { pods }) => all + pods.items.length, 0) > mostWithStates;
  return (
    <div className="cu-controller">
      <p className="cu-sum">
        {sum.map(({ count, health, text }, at) => (
          <span key={at} className={health} data-sign={['', '−', '='][at]}>
            <b>{count}</b> {text}
          </span>
        ))}
      </p>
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
        <div>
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
