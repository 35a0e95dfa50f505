/** The one function from a cluster to its scene. */

import { waysOf } from '../../../sim/cluster/observe/requests/ways.ts';
import type { World } from '../../../sim/cluster/world.ts';
import { chartOf } from '../charts/chart-of.ts';
import { isPart } from '../cluster/cluster-map.ts';
import type { ClusterView } from '../cluster/parts-view.ts';
import type { Focus } from '../scene/focus.ts';
import { composePicture, type Showing } from './compose.ts';
import { asPanorama } from './lighting.ts';
import { hasTrouble, type Panorama } from './panorama.ts';
import { emptySubject } from './subject.ts';
import { addCauses, addErrorsOfParts } from './subjects/causes.ts';
import { closeUpOf } from './subjects/close-up.ts';
import { fullTarget, type PictureContext, pictureContextOf } from './subjects/context.ts';
import { lightEntries } from './subjects/entries.ts';
import { lightLesson, markOpenGoal } from './subjects/lesson-subject.ts';
import { addStrays } from './subjects/machines.ts';
import { requestsOf } from './subjects/requests.ts';
import { dnsCard } from './subjects/traffic.ts';
import { callerOf, markLostWires, recentRequests, tripsOf } from './subjects/trips.ts';
import { lightWhole, wayTo } from './subjects/whole.ts';
import { isOfSystem } from './tiles.ts';

/** Outside a lesson the cluster's own pods are drawn, unless add-ons have brought more than this. */
const fewSystemPods = 4;

const noLesson: Focus = { lesson: { goals: {}, mode: 'fix', picture: [], track: 'tour' }, isSecret: false, goals: {} };

/** @param focus  without it, the picture shows the whole cluster */
export function pictureOf(world: World, view: ClusterView, focus: Focus | undefined, showing: Showing): Panorama {
  const { language } = showing;
  // A panorama, a close-up and a statechart would all show a cause.
  const entries = focus && !focus.isSecret && !showing.isWhole ? focus.lesson.picture : [];
  const after = (start: string) => entries.find((entry) => entry.startsWith(start))?.slice(start.length);
  const [program, closeUp] = [after('chart/'), after('close-up/')];
  const context = pictureContextOf(world, focus ?? noLesson, language);
  if (program !== undefined) context.subject.chart = chartOf(world, program, language, focus?.stepText ?? '');
  const picture =
    focus && entries.includes('stage')
      ? panoramaOf(context, view, focus, showing)
      : sceneOf(context, view, focus, showing);
  return closeUp === undefined ? picture : { ...picture, closeUp: closeUpOf(context, closeUp, picture) };
}

/** Lessons ask for it with the entry `stage`. An audience sees no goals, and no notes that would move the other shapes. */
function panoramaOf(withGoals: PictureContext, view: ClusterView, { lesson }: Focus, showing: Showing): Panorama {
  const context: PictureContext = { ...withGoals, goals: [], isBuilding: false };
  const { subject, world } = context;
  const asked = emptySubject();
  lightEntries({ ...context, subject: asked }, lesson.picture);
  subject.isPanorama = true;
  if (lesson.requests !== undefined && lesson.requests !== 'laptop') lightClient(context, lesson.requests);
  lightWhole(context);
  // Its pods stay off the nodes, also while they start or end.
  subject.chains.push([dnsCard({ ...context, subject: emptySubject() })]);
  lightEntries(context, lesson.picture);
  addStrays(context, view.pods);
  subject.requests = lesson.requests === undefined ? recentRequests(context) : requestsOf(world, lesson.requests);
  subject.trips = tripsOf(context);
  return asPanorama(composePicture(view, subject, showing), world, asked);
}

function sceneOf(context: PictureContext, view: ClusterView, focus: Focus | undefined, showing: Showing): Panorama {
  const { language } = showing;
  const { lesson, isSecret } = focus ?? noLesson;
  const isWhole = showing.isWhole || focus === undefined;
  const { subject, world } = context;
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
  subject.requests = lesson.requests === undefined ? recentRequests(context) : requestsOf(world, lesson.requests);
  subject.trips = tripsOf(context);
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
