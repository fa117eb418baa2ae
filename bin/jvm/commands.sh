# Generated from the declarations of akkadctl's commands; CommandsScriptTest says how to update it.
# Each function says whether its arguments select a command with a LazyAction. It skips flags and their
# values, and accepts abbreviations, as akkadctl's parser does.
# shellcheck shell=bash

is_lazy_in_akkadctl() {
  while true; do
    case ${1:-} in
      s | sn | sna | snap | snaps | snapsh | snapsho | snapshot)
        is_lazy_in_snapshot "${@:2}"; return ;;
      b | ba | bac | back | backu | backup)
        is_lazy_in_backup "${@:2}"; return ;;
      f | fo | fol | foll | follo | follow)
        return 0 ;;
      k | ku | kub | kube | kuber | kubern | kuberne | kubernet | kubernete | kubernetes)
        is_lazy_in_kubernetes "${@:2}"; return ;;
      h | hi | his | hist | histo | histor | history)
        return 0 ;;
      un | und | undo)
        return 0 ;;
      --auth-jwt-token | --auth-jwt-token-file | --bump-revision | --bytes | --cacert | \
      --cert | --changes-interval | --command-timeout | --compare-interval | --consistency | \
      --count | --data-dir | --depth | --dest-cacert | --dest-cert | --dest-key | --dest-password | \
      --dest-password-file | --dest-prefix | --dest-user | --dial-timeout | --directory | \
      --discovery-srv | --discovery-srv-name | --duration | --encrypt-to | --endpoints | \
      --from | --full-interval | --generation | --hold-timeout | --identity | --ignore-check | \
      --initial-advertise-peer-urls | --initial-cluster | --initial-cluster-token | --initial-memory-map-size | \
      --interval | --keep-changes | --keep-daily | --keepalive-time | --keepalive-timeout | \
      --key | --lease | --leases | --limit | --linger | --listen-metrics-url | --load | \
      --match | --max-create-rev | --max-lag | --max-mod-rev | --max-recv-bytes | --max-request-bytes | \
      --max-txn-ops | --min-create-rev | --min-mod-rev | --name | --namespace | --new-user-password | \
      --only-rev | --order | --owner | --password | --password-file | --patience | --peer-urls | \
      --recipients-file | --rev | --s3-addressing | --s3-cacert | --s3-credentials | \
      --s3-endpoint | --s3-kms-key-id | --s3-region | --s3-sse | --separator | --sort-by | \
      --stale-after | --state-file | --take-over-from | --timeout | --to-rev | --to-time | \
      --ttl | --until-rev | --user | --verify-interval | --wal-dir | --work-dir | --write-out | \
      -d | -w)
        shift 2 || return 1 ;;
      --) return 1 ;;
      -*) shift ;;
      *) return 1 ;;
    esac
  done
}

is_lazy_in_snapshot() {
  while true; do
    case ${1:-} in
      st | sta | stat | statu | status)
        return 0 ;;
      r | re | res | rest | resto | restor | restore)
        return 0 ;;
      --auth-jwt-token | --auth-jwt-token-file | --bump-revision | --cacert | --cert | \
      --command-timeout | --data-dir | --dial-timeout | --discovery-srv | --discovery-srv-name | \
      --endpoints | --initial-advertise-peer-urls | --initial-cluster | --initial-cluster-token | \
      --initial-memory-map-size | --keepalive-time | --keepalive-timeout | --key | --max-recv-bytes | \
      --max-request-bytes | --name | --password | --password-file | --user | --wal-dir | \
      --write-out | -d | -w)
        shift 2 || return 1 ;;
      --) return 1 ;;
      -*) shift ;;
      *) return 1 ;;
    esac
  done
}

is_lazy_in_backup() {
  while true; do
    case ${1:-} in
      r | ru | run)
        return 0 ;;
      --auth-jwt-token | --auth-jwt-token-file | --cacert | --cert | --changes-interval | \
      --command-timeout | --dial-timeout | --discovery-srv | --discovery-srv-name | --encrypt-to | \
      --endpoints | --full-interval | --keep-changes | --keep-daily | --keepalive-time | \
      --keepalive-timeout | --key | --listen-metrics-url | --max-recv-bytes | --max-request-bytes | \
      --password | --password-file | --recipients-file | --s3-addressing | --s3-cacert | \
      --s3-credentials | --s3-endpoint | --s3-kms-key-id | --s3-region | --s3-sse | --stale-after | \
      --take-over-from | --user | --verify-interval | --work-dir | --write-out | -d | \
      -w)
        shift 2 || return 1 ;;
      --) return 1 ;;
      -*) shift ;;
      *) return 1 ;;
    esac
  done
}

is_lazy_in_kubernetes() {
  while true; do
    case ${1:-} in
      r | re | rec | reco | recov | recove | recover)
        return 0 ;;
      w | wi | wit | with | withd | withdr | withdra | withdraw)
        return 0 ;;
      d | di | dis | dism | dismi | dismis | dismiss)
        return 0 ;;
      c | co | con | cont | contr | contro | control)
        return 0 ;;
      p | pr | pre | prep | prepa | prepar | prepare)
        return 0 ;;
      st | sto | stop)
        return 0 ;;
      se | sec | secr | secre | secret | secrets)
        return 0 ;;
      a | aw | awa | awai | await)
        return 0 ;;
      --auth-jwt-token | --auth-jwt-token-file | --cacert | --cert | --command-timeout | \
      --dial-timeout | --directory | --discovery-srv | --discovery-srv-name | --endpoints | \
      --generation | --identity | --keepalive-time | --keepalive-timeout | --key | --linger | \
      --max-recv-bytes | --max-request-bytes | --password | --password-file | --patience | \
      --rev | --s3-addressing | --s3-cacert | --s3-credentials | --s3-endpoint | --s3-kms-key-id | \
      --s3-region | --s3-sse | --timeout | --user | --write-out | -d | -w)
        shift 2 || return 1 ;;
      --) return 1 ;;
      -*) shift ;;
      *) return 1 ;;
    esac
  done
}
