/**
 * Key bindings of a presentation. The learner's letter shortcuts are disabled, so that a mistyped key does not change the cluster in front of an audience.
 */
import type { Binding } from './keymap.ts';

export const presenterKeys: readonly Binding[] = [
  // Presentation remotes send PgDn and PgUp.
  {
    keys: ['space', 'right', 'enter', 'pagedown', 'f9'],
    action: 'beatForward',
    places: ['presented'],
    label: 'beatForward',
    shown: '␣',
    footer: 1,
  },
  {
    keys: ['left', 'pageup', 'f10'],
    action: 'beatBack',
    places: ['presented'],
    label: 'beatBack',
    shown: '←',
    footer: 3,
  },
  { keys: ['end'], action: 'checkpoint', places: ['presented'], label: 'checkpoint', shown: 'End', footer: 4 },
  {
    keys: ['alt+4'],
    action: 'stagePane',
    places: ['presented'],
    label: 'stagePane',
    shown: 'Alt-4',
    footer: 2,
  },
  {
    keys: ['alt+1', 'alt+2', 'alt+3'],
    action: 'stagePane',
    places: ['presented'],
    label: 'focusPane',
    shown: 'Alt-1…3',
  },
  {
    keys: ['1', '2', '3', '4', '5', '6', '7', '8', '9'],
    action: 'vote',
    places: ['presented'],
    label: 'vote',
    shown: '1–9',
  },
  { keys: ['f'], action: 'faults', places: ['presented'], label: 'faults', shown: 'f', footer: 5 },
  { keys: ['r'], action: 'invite', places: ['presented'], label: 'invite', shown: 'r' },
  // Sent by the black-screen button of presentation remotes.
  { keys: ['b', '.'], action: 'blank', places: ['presented'], label: 'blank', shown: 'b' },
  { keys: ['up'], action: 'up', places: ['presented'], label: 'up', shown: '↑' },
  { keys: ['down'], action: 'down', places: ['presented'], label: 'down', shown: '↓' },
  { keys: ['f8'], action: 'clockPause', places: ['presented'], label: 'pause', shown: 'F8' },
  { keys: ['+', '='], action: 'clockFaster', places: ['presented'], label: 'faster', shown: '+' },
  { keys: ['-'], action: 'clockSlower', places: ['presented'], label: 'slower', shown: '-' },
  { keys: ['f4'], action: 'zoom', places: ['presented'], label: 'zoom', shown: 'F4' },
  { keys: ['q'], action: 'leaveTalk', places: ['presented'], label: 'leaveTalk', shown: 'q', footer: 6 },
  { keys: ['f9'], action: 'beatForward', places: ['shell'], label: 'beatForward', shown: 'F9' },
  { keys: ['f10'], action: 'beatBack', places: ['shell'], label: 'beatBack', shown: 'F10' },
];
