import type { Mechanism } from '../../mechanism/mechanism.ts';
import { laterPartsOf, type Subject } from '../../subject/subject.ts';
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

const choiceOf = (subject: Subject) => ({
  sinceUs: subject.focus?.beganAtUs ?? 0,
  hidesAdmission: laterPartsOf(subject).includes('admission'),
});
