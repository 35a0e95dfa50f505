/** Front ends of demo shops and other sample applications, with the servers that they call. */
import type { ImageData, Images, UsedServer } from '../image-data.ts';
import { frontPage } from '../pages.ts';

/** An image with a front page on a port, and the servers it calls. */
function front(port: number, title: string, more: Partial<ImageData> & { readonly uses?: readonly UsedServer[] } = {}) {
  const { uses, standIn, ...data } = more;
  const pages = { '/': frontPage(title), ...standIn?.pages };
  return {
    tags: '*',
    megabytes: 60,
    memoryMegabytes: 40,
    base: 'alpine',
    cmd: ['/app'],
    ...data,
    standIn: { http: [port], ...standIn, pages, ...(uses && { uses }) },
  } satisfies ImageData;
}

/** The front end of Online Boutique answers with an error page while this service is down. */
const behindBoutique = (variable: string, what: string): UsedServer => ({
  protocol: 'tcp',
  at: `{${variable}}`,
  client: 'go',
  says: `{"error":"could not retrieve ${what}: rpc error: code = Unavailable desc = connection error: desc = \\"transport: Error while dialing: {error}\\"","message":"request error","severity":"error"}`,
  without: { status: 500, text: frontPage('Online Boutique', `Uh, oh! could not retrieve ${what}`) },
});

const KUARD_PAGES = { '/healthy': 'ok', '/ready': 'ok' };

export const demos = (): Images => ({
  'docker.io/bkimminich/juice-shop': front(3000, 'OWASP Juice Shop', { standIn: { startSeconds: 5 } }),
  'docker.io/buoyantio/emojivoto-web': front(8080, 'Emoji Vote', {
    base: 'debian',
    // The voting bot uses the same image.
    programs: { 'emojivoto-vote-bot': 'stand-in', bash: 'busybox', curl: 'busybox' },
    uses: [
      {
        protocol: 'tcp',
        at: '{VOTINGSVC_HOST}',
        client: 'go',
        says: 'rpc error: code = Unavailable desc = connection error: {error}',
        without: { status: 500, text: '"rpc error: code = Unavailable"\n' },
      },
    ],
  }),
  'docker.io/docker/getting-started': front(80, 'Getting Started'),
  'docker.io/dsyer/petclinic': front(8080, 'PetClinic :: a Spring Framework demonstration', {
    cmd: ['java', 'org.springframework.samples.petclinic.PetClinicApplication'],
    memoryMegabytes: 300,
    standIn: {
      startSeconds: 8,
      pages: { '/livez': '{"status":"UP"}', '/readyz': '{"status":"UP"}', '/actuator/health': '{"status":"UP"}' },
    },
  }),
  'docker.io/paulbouwer/hello-kubernetes': front(8080, 'Hello Kubernetes!', {
    standIn: { pages: { '/': frontPage('Hello Kubernetes!', '{MESSAGE:-Hello world!} pod: {hostname}') } },
  }),
  'docker.io/robotshop/rs-web': front(8080, "Stan's Robot Shop"),
  'docker.io/vulnerables/web-dvwa': front(80, 'Login :: Damn Vulnerable Web Application (DVWA)'),
  'docker.io/weaveworksdemos/front-end': front(8079, 'WeaveSocks', {
    cmd: ['/usr/local/bin/npm', 'start'],
    uses: [
      {
        protocol: 'tcp',
        at: 'catalogue',
        client: 'node',
        says: 'Error: {error}',
        without: { status: 500, text: '{"message":"{error}","error":{}}' },
      },
    ],
  }),
  'gcr.io/bank-of-anthos-ci/frontend': front(8080, 'Bank of Anthos', {
    standIn: {
      pages: { '/': { location: '/login' }, '/login': frontPage('Bank of Anthos', 'Sign In'), '/ready': 'ok' },
    },
  }),
  'gcr.io/google-samples/microservices-demo/frontend': front(8080, 'Online Boutique', {
    entrypoint: ['/src/server'],
    cmd: [],
    base: 'none',
    megabytes: 20,
    memoryMegabytes: 15,
    uses: [
      behindBoutique('CURRENCY_SERVICE_ADDR', 'currencies'),
      behindBoutique('PRODUCT_CATALOG_SERVICE_ADDR', 'products'),
      behindBoutique('CART_SERVICE_ADDR', 'cart'),
    ],
    standIn: {
      needs: {
        oneOf: ['PRODUCT_CATALOG_SERVICE_ADDR'],
        message: 'panic: environment variable "PRODUCT_CATALOG_SERVICE_ADDR" not set',
      },
      pages: { '/_healthz': 'ok' },
    },
  }),
  'gcr.io/heptio-images/ks-guestbook-demo': front(80, 'Guestbook'),
  'gcr.io/kuar-demo/kuard-amd64': front(8080, 'KUAR Demo', {
    cmd: ['/kuard'],
    user: 'nobody:nobody',
    standIn: { pages: KUARD_PAGES },
  }),
  'ghcr.io/azure-samples/aks-store-demo/store-admin': front(8081, 'Contoso Pet Store Admin Portal'),
  'ghcr.io/azure-samples/aks-store-demo/store-front': front(8080, 'Contoso Pet Store', {
    standIn: { pages: { '/health': '{"status":"ok"}' } },
  }),
  'ghcr.io/open-telemetry/demo': {
    tags: '*',
    megabytes: 120,
    memoryMegabytes: 60,
    base: 'alpine',
    standIn: { isUnlisted: true },
  },
  'ghcr.io/podtato-head/entry': front(9000, 'Hello Podtato!'),
  'ghcr.io/podtato-head/podtatoserver': front(9000, 'Hello server'),
  'public.ecr.aws/aws-containers/retail-store-sample-ui': front(8080, 'Demo Store', {
    memoryMegabytes: 300,
    standIn: { startSeconds: 6, pages: { '/actuator/health/': '{"status":"UP"}' } },
  }),
});
