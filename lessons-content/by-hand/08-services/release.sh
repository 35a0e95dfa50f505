ssh node-1 systemctl stop kube-proxy
kubectl rollout restart deployment web > /dev/null
kubectl rollout status deployment web | tail -1
sleep 5
