# The launcher starts a member whatever the heap and the shell, and prints readable output at a terminal.
for options in -Xmx64m -XX:MaxRAM=512m -XX:+UseZGC --add-opens=java.base/java.lang=ALL-UNNAMED; do
  AKKAD_JAVA_OPTS=$options "$server" --heartbeat-interval 0 >start.log 2>&1 || [ $? = 2 ]
  [[ $(<start.log) == '{'*'must be >0'*'}' ]]
done
(cd "${server%/bin/*}" && CDPATH=. says Usage bin/akkad --help)

(eventually grep -q Ctrl-C screen; printf '\3') | script -qfec "exec '$server' local --members 1 \
  --listen-client-urls $(url 0) --listen-peer-urls $(peer 0)" /dev/null >screen
says "akkadctl --endpoints $(url 0) put" cat screen
[ "$(grep -c '"level"' screen || true)" = 0 ]
grep -q 'ready to serve' akkad.local/akkad.log
