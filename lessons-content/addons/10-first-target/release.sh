kubectl set image deployment/menu menu=cafe/menu:2.0
kubectl rollout status deployment/menu | tail -1
# Prometheus needs a moment to find the new pod.
sleep 15
