# Sam installs the new till.
kubectl delete pod till
kubectl apply -f till.yaml
sleep 10
