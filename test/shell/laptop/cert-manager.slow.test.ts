/** cert-manager's controller in a cluster, installed from the necessary parts of its manifest. */
import { expect, test } from 'vitest';
import { createGateway } from '../../../src/shell/laptop/gateway/gateway.ts';
import { createShell } from '../../../src/shell/laptop/prompt/shell.ts';
import { createWorld, NAMED_CLUSTERS } from '../../../src/sim/cluster/world.ts';
import { parseCertificates } from '../../../src/sim/lib/certificates/certificate.ts';

const definition = (kind: string, plural: string, scope = 'Namespaced') => `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: ${plural}.cert-manager.io}
spec:
  group: cert-manager.io
  names: {kind: ${kind}, plural: ${plural}}
  scope: ${scope}
  versions:
    - {name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
`;

const SETUP = [
  definition('Certificate', 'certificates'),
  definition('CertificateRequest', 'certificaterequests'),
  definition('Issuer', 'issuers'),
  definition('ClusterIssuer', 'clusterissuers', 'Cluster'),
].join('---\n');

const OBJECTS = `apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: own}
spec: {selfSigned: {}}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: root}
spec: {isCA: true, commonName: my-ca, secretName: root, issuerRef: {name: own}}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata: {name: ca}
spec: {ca: {secretName: root}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop, annotations: {cert-manager.io/issuer: ca}}
spec:
  tls: [{hosts: [shop.example.com], secretName: shop-tls}]
  defaultBackend: {service: {name: shop, port: {number: 80}}}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata: {name: lost}
spec: {secretName: lost, dnsNames: [lost.example.com], issuerRef: {name: nobody}}
`;

test("cert-manager signs certificates with the cluster's issuers, follows changes, and recreates what is deleted", async () => {
  const world = createWorld(NAMED_CLUSTERS.small, 1);
  world.advance(60_000_000);
  const shell = createShell(createGateway(world));
  const run = async (command: string) => {
    let text = '';
    await shell.run(command, (piece) => { text += piece; }, new AbortController().signal); // biome-ignore format: one line
    return text;
  };
  await run(`kubectl apply -f - <<'EOF'\n${SETUP}EOF`);
  await run('kubectl create clusterrolebinding cm --clusterrole=cluster-admin --serviceaccount=default:default');
  await run('kubectl create deployment cm --image=quay.io/jetstack/cert-manager-controller:v1.19.0; sleep 20');
  await run(`kubectl apply -f - <<'EOF'\n${OBJECTS}EOF`);
  await run('sleep 20');
  const rows = await run('kubectl get certificates -o jsonpath=\'{range .items[*]}{.metadata.name}={.status.conditions[?(@.type=="Ready")].status} {end}\''); // biome-ignore format: one line
  expect(rows.trim().split(' ')).toEqual(['lost=False', 'root=True', 'shop-tls=True']);
  const pem = await run("kubectl get secret shop-tls -o jsonpath='{.data.tls\\.crt}' | base64 -d");
  expect(parseCertificates(pem)[0]).toMatchObject({ issuer: { cn: 'my-ca' }, sans: ['shop.example.com'] });
  expect(await run('kubectl describe certificaterequest lost-1')).toContain(
    'Referenced "Issuer" not found: issuer.cert-manager.io "nobody" not found',
  );
  await run('kubectl delete secret shop-tls; sleep 5');
  expect(await run('kubectl get secret shop-tls -o name')).toBe('secret/shop-tls\n');

  // A corrected issuer takes effect at once.
  await run(`kubectl patch certificate lost --type=merge -p '{"spec":{"issuerRef":{"name":"ca"}}}'; sleep 5`);
  expect(await run('kubectl get secret lost -o name')).toBe('secret/lost\n');
  await run('kubectl annotate ingress shop cert-manager.io/issuer=own --overwrite');
  await run(`kubectl patch ingress shop --type=json -p '[{op: add, path: /spec/tls/0/hosts/-, value: a.example.com}]'`);
  await run('sleep 5');
  const again = await run("kubectl get secret shop-tls -o jsonpath='{.data.tls\\.crt}' | base64 -d");
  expect(parseCertificates(again)[0]).toMatchObject({
    issuer: { cn: '' },
    sans: ['shop.example.com', 'a.example.com'],
  });
  await run('kubectl annotate ingress shop cert-manager.io/issuer=ca --overwrite; sleep 5');
  expect(await run('kubectl describe certificate shop-tls')).toContain(
    'previously issued by "Issuer.cert-manager.io/own"',
  );
  await run('kubectl delete certificate shop-tls; sleep 5');
  expect(await run('kubectl get certificate shop-tls -o name')).toBe('certificate.cert-manager.io/shop-tls\n');

  // Without its issuer, a certificate of an hour is Ready until it expires.
  const short = '{secretName: short, dnsNames: [s.example.com], duration: 1h, issuerRef: {name: ca}}';
  await run(
    `kubectl apply -f - <<EOF\napiVersion: cert-manager.io/v1\nkind: Certificate\nmetadata: {name: short}\nspec: ${short}\nEOF`,
  );
  const ready = `kubectl get certificate short -o jsonpath='{.status.conditions[?(@.type=="Ready")].reason}'`;
  await run('sleep 5; kubectl delete issuer ca; sleep 3000');
  expect(await run(ready)).toBe('Ready');
  await run('sleep 610');
  expect(await run(ready)).toBe('Expired');
});
