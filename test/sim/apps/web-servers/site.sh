mkdir -p docs/empty app private
echo home > index.html
echo sorry > missing.html
echo 'body {}' > app/main.css
echo app > app/index.html
echo secret > private/index.html
for line in 1 2 3 4 5 6 7 8; do echo 'A text that is worth compressing.'; done > docs/long.txt
echo 'ana:$apr1$abcdefgh$1r.5KbQ1cc2pouzro/JT0/' > users
echo 'bo:$apr1$abcdefgh$nV1drnxV4shiWYopDGwvq1' >> users
echo 'plain:text' >> users
echo 'old:$2y$05$abcdefghijklmnopqrstuv' >> users
echo 'staff: ana' > groups
