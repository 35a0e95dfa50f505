sh cert.sh api /CN=api DNS:localhost 2> /dev/null
systemctl restart kube-apiserver
sleep 3
echo renewed
