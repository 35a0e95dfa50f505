echo '# data'
kubectl exec cache -- redis-cli get basket
kubectl exec deployment/queue -- redis-cli lrange work 0 -1
kubectl exec client -- sh -c 'printf "get k\r\nquit\r\n" | nc memo 11211' | tr -d '\r'
kubectl exec node -- curl -s localhost
kubectl exec client -- wget -qO- 'http://prometheus-server.monitoring/api/v1/query?query=max(up%20offset%201m)' | jq -r '.data.result[0].value[1]'
echo '# ownership'
kubectl create configmap shared --from-literal=a=2 --dry-run=client -o yaml | kubectl apply --server-side --field-manager=second -f - 2>&1 | grep -o 'conflict with "first"'
helm upgrade site ./chart --set replicaCount=2 | grep STATUS
helm rollback site 1
echo '# scripts'
kubectl exec counter -- cat /tmp/starts
kubectl exec parent -- cat /tmp/starts
kubectl logs crash
kubectl exec cache -- redis-cli set later 1
n=$(kubectl exec counter -- cat /tmp/n); ticks=$(kubectl exec counter -- grep -c tick /tmp/ticks)
sleep 30
[ "$n" -gt 90 ] && [ "$(kubectl exec counter -- cat /tmp/n)" -gt $((n + 25)) ] && echo the counter goes on
[ "$(kubectl exec counter -- grep -c tick /tmp/ticks)" -gt $((ticks + 10)) ] && echo its pipeline too
kubectl exec replica -- redis-cli get later
kubectl logs python | grep -c '^0$'
kubectl logs job/slow
kubectl get job slow -o jsonpath='succeeded={.status.succeeded}{"\n"}'
kubectl get pod visitor parent -o jsonpath='{range .items[*]}{.metadata.name} {.status.phase} {.status.containerStatuses[0].restartCount}{"\n"}{end}'
kubectl exec client -- wget -qO- 'http://prometheus-server.monitoring/api/v1/query?query=min(up)' | jq -r '.data.result[0].value[1]'
