# The launcher starts a member whatever the heap and the shell, and prints readable output at a terminal.
"$server" --make-archive # does nothing if the build has made it
for options in -Xmx64m -XX:MaxRAM=512m -XX:+UseZGC --add-opens=java.base/java.lang=ALL-UNNAMED; do
  AKKAD_JAVA_OPTS=$options "$server" --heartbeat-interval 0 >start.log 2>&1 || [ $? = 2 ]
  [[ $(<start.log) == '{'*'must be >0'*'}' ]]
done

# A small heap starts with an archive made for a large one, on an empty directory and again on its data.
for _ in 1 2; do
  AKKAD_JAVA_OPTS=-Xmx128m start 0
  grep -q '/target/archive/' "/proc/${pid[0]}/maps"
  at 0 put k v
  stop 0
  [ "$(grep -vc '^{' m0.log || true)" = 0 ]
done

# A cipher suite that this Java has disabled is refused by name.
suite=TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256
echo "jdk.tls.disabledAlgorithms=$suite" >java.security
AKKAD_JAVA_OPTS=-Djava.security.properties=java.security launch 1 --cipher-suites $suite
logs 1 "$suite.* is disabled in this Java"
wait "${pid[1]}" && status=0 || status=$?
[ $status = 2 ]

(cd "${server%/bin/*}" && CDPATH=. says Usage bin/akkad --help)

(eventually grep -q Ctrl-C screen; printf '\3') | script -qfec "exec '$server' local --members 1 \
  --listen-client-urls $(url 0) --listen-peer-urls $(peer 0)" /dev/null >screen
says "akkadctl --endpoints $(url 0) put" cat screen
[ "$(grep -c '"level"' screen || true)" = 0 ]
grep -q 'ready to serve' akkad.local/akkad.log
