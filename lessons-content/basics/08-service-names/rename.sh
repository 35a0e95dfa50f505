# Sam's new naming scheme.
kubectl delete service menu >/dev/null
kubectl expose deployment menu --name=cafe-menu --port=80 --target-port=5000 >/dev/null
sleep 40
echo "All tidy."
