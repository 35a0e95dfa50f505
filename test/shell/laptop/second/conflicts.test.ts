import { expect, test } from 'vitest';
import { conflicts, isForLaptop } from '../../../../src/shell/laptop/terminals/second/conflicts.ts';

test.each([
  ['kubectl port-forward svc/a 8080:80', 'kubectl -n x port-forward deploy/b 8080:8080 &', true],
  ['kubectl port-forward a 8080', 'k port-forward b 9090 8080:http > /dev/null 2>&1 &', true],
  ['kubectl port-forward a "$PORT:80"', 'kubectl port-forward \\\n  b $PORT:81', true],
  ['kubectl port-forward a 8080:80', 'kubectl port-forward a 8081:80', false],
  ['kubectl port-forward a :80', 'kubectl port-forward a :80', false],
  ['kubectl port-forward a 8080:80', 'curl localhost:8080', false],
  ['kubectl proxy', 'kubectl proxy --port=8001 &', true],
  ['kubectl proxy -p 8080', 'kubectl port-forward a 8080:80', true],
  ['kubectl proxy', 'kubectl logs proxy', false],
  ['kubectl run -it --rm load --image busybox -- sh', 'kubectl run --image busybox -i load', true],
  ['kubectl run --image busybox a', 'kubectl run --image busybox b', false],
  ['kubectl run a --image=x', 'docker run a', false],
])('%s and %s conflict: %s', (running, line, expected) => {
  expect(conflicts(running, line)).toBe(expected);
});

test.each([
  ['watch kubectl get hpa', true],
  ['POD=$(kubectl get pods -o name)', true],
  ['k top pods', true],
  ['wget -qO- web', false],
  ['exit', false],
])('%s is for the laptop: %s', (line, expected) => {
  expect(isForLaptop(line)).toBe(expected);
});
