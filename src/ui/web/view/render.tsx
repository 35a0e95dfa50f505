/** Entry point of `dist/render.js`, with which `web` draws the static pages. It is a bundle of its own, so that code for Node is checked without the DOM's types. */
// The variant for browsers opens a MessageChannel, which would keep Node from exiting.
import { renderToString } from 'react-dom/server.edge';
import type { RenderPage } from '../frame/frame.ts';
import { App } from './app.tsx';
import { HostContext, staticHost } from './parts/host.ts';

export const render: RenderPage = ({ frame, root }) =>
  renderToString(
    <HostContext value={{ ...staticHost, root }}>
      <App frame={frame} />
    </HostContext>,
  );
