# Gives programs something to lose, on a cluster with Prometheus. programs.check.sh then asks for it.
busybox=--image=busybox:1.36
kubectl run cache --image=redis:7 --port=6379 --expose
kubectl run memo --image=memcached:1.6 --port=11211 --expose
kubectl create deployment queue --image=redis:7
kubectl run client $busybox -- sleep 1d
kubectl wait --for=condition=Ready pod --all --timeout=120s
kubectl run replica --image=redis:7 -- redis-server --replicaof cache 6379
kubectl run counter $busybox -- sh -c '
  echo start >> /tmp/starts
  next() { i=$((i+1)); echo $i > /tmp/n; }
  while :; do echo tick; sleep 2; done | while read line; do echo $line >> /tmp/ticks; done &
  while true; do case $i in *) next;; esac; sleep 1; done'
kubectl run parent --image=nginx:1.27 --port=80 --expose -- sh -c 'echo start >> /tmp/starts; nginx -g "daemon off;"; echo ended'
kubectl run python --image=python:3.13 -- python -u -c 'import time
for i in range(1000):
    print(i)
    time.sleep(5)'
kubectl run node --image=node:22 -- node -e 'let n = 0; require("http").createServer((_, answer) => answer.end(++n + "\n")).listen(80)'
kubectl run crash $busybox -- sh -c 'echo last words; exit 3'
kubectl wait --for=condition=Ready pod/parent pod/node pod/python --timeout=120s
kubectl run visitor $busybox --restart=Never -- sh -ec 'sleep 5; while true; do wget -qO /dev/null http://parent; sleep 0.5; done'
kubectl exec cache -- redis-cli set basket 3
kubectl exec deployment/queue -- redis-cli rpush work a b
kubectl exec client -- sh -c 'printf "set k 0 0 2\r\nhi\r\nquit\r\n" | nc memo 11211'
kubectl exec node -- curl -s localhost
helm create chart
helm install site ./chart
kubectl create configmap shared --from-literal=a=1 --dry-run=client -o yaml | kubectl apply --server-side --field-manager=first -f -
kubectl create job slow $busybox -- sh -c 'for part in one two; do echo $part; sleep 60; done'
sleep 100
