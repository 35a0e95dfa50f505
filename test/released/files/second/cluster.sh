# Shows what the fields of cluster.yaml mean.
kubectl run shop --image=registry.example/shop:1.2 --env=DATABASE_URL=db >/dev/null
kubectl run unset --image=registry.example/shop:1.2 --restart=Never >/dev/null
kubectl run migrate --image=registry.example/shop:1.2 --env=DATABASE_URL=db --restart=Never -- migrate >/dev/null
sleep 15
kubectl get node node-1 -o jsonpath='{.status.nodeInfo.kubeletVersion}{"\n"}'
kubectl --context west get nodes -o name
kubectl get storageclasses -o name
kubectl get pods migrate unset -o jsonpath='{.items[*].status.containerStatuses[0].state.terminated.exitCode}{"\n"}'
kubectl logs shop
kubectl exec shop -- sh -c 'echo $(id -u) $(cat /tmp/ready)
  for path in orders admin/users tea; do curl -so /dev/null -w "%{http_code}\n" localhost:8080/$path; done'
