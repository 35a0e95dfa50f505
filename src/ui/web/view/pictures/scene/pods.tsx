/** The pods of a card: as rows with their names, or as signs. */
import { isTrouble, type Lifecycle, type Pod, type Pods } from '../../../../pictures/scene/scene.ts';
import { useSceneWords } from '../../parts/host.ts';
import { Opener } from '../close-ups/shapes.tsx';

const mostListed = 5;
const mostTroubledRows = 2;

const outline = 'M0-11 9.5-5.5v11L0 11l-9.5-5.5v-11z';
const check = 'M-4 0l3 3 5-6';
const marks: Readonly<Partial<Record<Lifecycle, string>>> = {
  ready: check,
  done: check,
  failing: 'M-3.5-3.5l7 7m0-7l-7 7',
  unready: 'M0 0V-11l9.5 5.5v11L0 11l-9.5-5.5V0z',
  leaving: 'M0-11V11l9.5-5.5v-11z',
};

interface PodsProps {
  readonly pods: Pods;
  readonly showsNodes?: boolean;
}

/** @returns the pods that get a row. Of many pods, the others are only counted */
export function podsWithRows({ pods: { listed, total }, showsNodes }: PodsProps): readonly Pod[] {
  if (total <= mostListed || (showsNodes && total === listed.length)) return listed;
  const troubled = listed.filter(isTrouble);
  return troubled
    .filter((pod) => troubled.find(({ status }) => status === pod.status) === pod)
    .slice(0, mostTroubledRows);
}

export function PodRows(props: PodsProps) {
  const rows = podsWithRows(props);
  return (
    <div className="sc-rows">
      {rows.length < props.pods.total && <PodSigns pods={props.pods} />}
      {rows.map((pod) => (
        <PodRow key={pod.key} pod={pod} showsNode={props.showsNodes === true} />
      ))}
    </div>
  );
}

function PodRow({ pod, showsNode }: { readonly pod: Pod; readonly showsNode: boolean }) {
  const words = useSceneWords();
  const { id = '', node, owner, lifecycle, suffix, tone } = pod;
  return (
    <Opener id={id} className={`sc-pod sc-${tone}`}>
      <PodSign {...pod} />
      <code>
        {owner}
        <span>{suffix}</span>
      </code>{' '}
      {showsNode && node !== '' && <small>{node} </small>}
      {lifecycle !== 'ready' && <b>{words.status(pod)}</b>}
    </Opener>
  );
}

export function PodSigns(props: PodsProps) {
  const { counts, listed, total } = props.pods;
  return (
    <span className="sc-signs">
      {podsWithRows(props).length < total
        ? counts.map((count) => (
            <span key={count.lifecycle}>
              <PodSign {...count} />×{count.count}
            </span>
          ))
        : listed.map((pod) => (
            <span key={pod.key}>
              <PodSign {...pod} />
              {props.showsNodes && <small>{pod.node}</small>}
            </span>
          ))}
    </span>
  );
}

function PodSign({ lifecycle, tone }: Pick<Pod, 'lifecycle' | 'tone'>) {
  return (
    <svg className={`sc-sign sc-${tone}`} data-lifecycle={lifecycle} viewBox="-12 -12 24 24" aria-hidden="true">
      <path d={outline} />
      {marks[lifecycle] && <path d={marks[lifecycle]} />}
    </svg>
  );
}
