import type { Subject } from '../../scene/subject.ts';
import type { Mechanism } from '../../slowly/narrator.ts';
import { apiServerCloseUp } from './api-server.ts';
import { apiServerControls } from './controls.ts';
import type { ApiServerCloseUp } from './data.ts';
import { narrateRequest } from './narrate.ts';
import { apiServerWords } from './words.ts';

export const apiServerMechanism: Mechanism<ApiServerCloseUp> = {
  pictureOf: (subject) => apiServerCloseUp(subject.world.kernel.state, choiceOf(subject), wordsOf(subject)),
  narrate: (subject, change) => narrateRequest(subject.world.kernel.state, change, choiceOf(subject), wordsOf(subject)),
  controlsOf: (subject) => apiServerControls(subject, wordsOf(subject)),
  followsReads: true,
};

const wordsOf = ({ language }: Subject) => apiServerWords[language];

const choiceOf = ({ focus }: Subject) => ({ sinceUs: focus?.beganAtUs ?? 0 });
