# Replaces the pod of web, while a customer calls every two seconds.
kubectl rollout restart deployment/web
for i in $(seq 12); do
  sleep 2
  if kubectl exec client -- curl -s -m 1 web >/dev/null 2>&1; then printf 'ok '; else printf 'FAIL '; fi
done
echo
