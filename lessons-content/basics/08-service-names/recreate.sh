# Deletes the Service menu and creates it again.
kubectl delete service menu
kubectl expose deployment menu --port=80 --target-port=5000
sleep 40
kubectl get service menu
