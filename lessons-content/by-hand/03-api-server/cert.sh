# sh cert.sh FILE SUBJECT [ADDRESSES]
openssl genrsa -out $1.key 2048
openssl req -new -key $1.key -subj $2 ${3:+-addext subjectAltName=$3} |
  openssl x509 -req -CA ca.crt -CAkey ca.key -copy_extensions copy -out $1.crt
