/** The one function from a cluster to its scene. */

import { waysOf } from '../../../sim/cluster/observe/requests/ways.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { chartOf } from '../charts/chart-of.ts';
import { isPart } from '../cluster/cluster-map.ts';
import type { ClusterView } from '../cluster/parts-view.ts';
import { composePicture, type Showing } from './compose.ts';
import { hasTrouble, type Picture } from './picture.ts';
import { addCauses, addErrorsOfParts } from './subjects/causes.ts';
import { type Focus, fullTarget, type PictureContext, pictureContextOf } from './subjects/context.ts';
import { lightEntries } from './subjects/entries.ts';
import { lightLesson, markCause, markOpenGoal } from './subjects/lesson-subject.ts';
import { addStrays } from './subjects/machines.ts';
import { requestsOf } from './subjects/requests.ts';
import { callerOf, markLostWires, recentRequests, tripsOf } from './subjects/trips.ts';
import { lightWhole, wayTo } from './subjects/whole.ts';
import { isOfSystem } from './tiles.ts';

/** Outside a lesson the cluster's own pods are drawn, unless add-ons have brought more than this. */
const fewSystemPods = 4;

const noLesson: Focus = { lesson: { goals: {}, mode: 'fix', picture: [], track: 'tour' }, isSecret: false, goals: {} };

/** @param focus  without it, the picture shows the whole cluster */
export function pictureOf(world: World, view: ClusterView, focus: Focus | undefined, showing: Showing): Picture {
  const { language } = showing;
  const { lesson, isSecret, stepText = '' } = focus ?? noLesson;
  const isWhole = showing.isWhole || focus === undefined;
  const context = pictureContextOf(world, focus ?? noLesson, language);
  const { subject } = context;
  if (focus) lightLesson(context, lesson);
  else
    subject.showsSystem = view.pods.filter((pod) => isOfSystem(pod.namespace) && !isPart(pod)).length <= fewSystemPods;
  if (lesson.requests !== undefined && lesson.requests !== 'laptop') lightClient(context, lesson.requests);
  // Which other objects exist may be the answer.
  if (!isSecret) {
    if (isWhole) lightWhole(context);
    addCauses(context);
    addErrorsOfParts(context, view);
    addStrays(context, view.pods);
    markLostWires(context);
  }
  for (const target of focus?.blamed ?? []) markCause(context, target);
  subject.requests = lesson.requests === undefined ? recentRequests(context) : requestsOf(world, lesson.requests);
  subject.trips = tripsOf(context);
  const program = lesson.picture.find((entry) => entry.startsWith('chart/'))?.slice('chart/'.length);
  if (program !== undefined && !isSecret && !isWhole) subject.chart = chartOf(world, program, language, stepText);
  const compose = () => composePicture(view, subject, { language, isWhole });
  const picture = compose();
  // The picture of an exercise is often only its setting, which an open goal must not blame.
  return lesson.track !== 'practice' && !hasTrouble(picture) && markOpenGoal(context) ? compose() : picture;
}

/** The pod that keeps sending requests stays in the picture, with the Service that it calls. */
function lightClient(context: PictureContext, pod: string): void {
  const key = fullTarget(`pod/${pod}`);
  if (context.subject.visitors.has(key)) return;
  context.subject.visitors.add(key);
  const called = new Set(waysOf(context.world.kernel.state).flatMap((way) => (callerOf(way) === key ? way.ip : [])));
  const service = context.all('Service').findLast(({ spec }) => called.has(spec.clusterIP ?? ''));
  if (service) lightEntries(context, [key, ...wayTo(context, service).slice(-1)]);
}
