package dev.akkad.bench.compare;

import static dev.akkad.bench.compare.Row.Group.CLIENTS;
import static dev.akkad.bench.compare.Row.Group.FEATURES;
import static dev.akkad.bench.compare.Row.Group.OVERVIEW;

import dev.akkad.bench.MixLoad;
import dev.akkad.bench.compare.load.GoLoad;
import dev.akkad.tools.parser.Command;
import dev.akkad.tools.parser.Flag;
import dev.akkad.tools.parser.Invocation;

/** {@code compare}: starts the servers itself and prints a table. */
public final class CompareCommand {
    public static final Command<Invocation> COMMAND = Command.<Invocation>of(
                    "compare",
                    "",
                    "Run etcd and akkad in turn under the same loads, and print medians as a table",
                    call -> call.end(new Comparison(call).run()),
                    Flag.text(
                            "rows",
                            "put1,put100,put1000,range1,range100,range1000,srange100,srange1000,txn100,txn1000,"
                                    + "watch1000,watchkeys1000,lease1000,restart1000000",
                            "loads, each a name and a number: put, range, srange (serializable), txn"
                                    + " or lease with the requests in flight; watch with the watchers;"
                                    + " watchkeys, putlist or restart with the keys. Or overview, or some of its rows: "
                                    + Rows.ALL.of(OVERVIEW) + ". Or, always with the Go load: "
                                    + Rows.ALL.of(CLIENTS) + "; or storage rows: "
                                    + Rows.storageNames() + "; or what a feature costs: "
                                    + Rows.ALL.of(FEATURES)),
                    Flag.text(
                            "load",
                            "akkad",
                            "the client: akkad, or go for etcd's Go client, which is built from the checkout unless"
                                    + " $AKKAD_GO_LOAD names the program. go runs the rows put, range, srange, txn,"
                                    + " watch and watchkeys, or young, warm and warm-single; without --rows, "
                                    + GoLoad.DEFAULT_ROWS.replace(",", ", ")),
                    Flag.fraction(
                            "compact-seconds",
                            "0",
                            "with --load go, compact the store this often; 0 is never. In storage rows 5 unless given"),
                    Flag.text(
                            "members",
                            "1,3",
                            "sizes of the clusters; unless given, 1 for kubernetes, kubernetes-old, fan-out,"
                                    + " burst and million, and 3 for gateway and ten-million;"
                                    + " 3 a side for follow and follow-into-etcd, and 1 for follow-delete"),
                    Flag.integer(
                            "rounds",
                            5,
                            "measurements of each row and server; of reopen, starts, and 3 unless given;"
                                    + " of backup and features 3, of audit and flood 7, of distance 1"),
                    Flag.fraction(
                            "seconds",
                            "10",
                            "length of one measurement; in the overview, of the warm rows, and 2 unless given;"
                                    + " of sustained, 120 unless given; of kubernetes-old, gateway and burst 20;"
                                    + " of ten-million 600; of backup, follow and follow-into-etcd 20,"
                                    + " of audit and flood 5"),
                    Flag.fraction(
                            "warmup-seconds",
                            "15",
                            "puts with 100 in flight after each start, for both servers; the"
                                    + " row's own load follows for a"
                                    + " third of that time. In the overview, all loads of the warm rows,"
                                    + " and 30 unless given; in distance, its own calls, and 60 unless given;"
                                    + " in features, akkad's tours, and 120 unless given"),
                    Flag.text("servers", "etcd,akkad", "servers to run, in this order"),
                    Flag.text(
                            "etcd",
                            "",
                            "the etcd program (default: $AKKAD_ETCD, or what bin/check --tools has fetched)"),
                    Flag.text(
                            "kubernetes",
                            "",
                            "the directory with kube-apiserver, kube-controller-manager, kube-scheduler and kubeadm,"
                                    + " 1.34 (default: $AKKAD_KUBERNETES,"
                                    + " or what bin/check --long kubernetes has fetched)"),
                    Flag.text("akkad", "", "the akkad program (default: this checkout's)"),
                    Flag.bool(
                            "spread", "with several members, spread the connections instead of using the leader alone"),
                    Flag.bool(
                            "together",
                            "measure all rows of a round on one cluster: much faster, with warmer members."
                                    + " Memory then accumulates over rows. Restart rows still get their own cluster"),
                    Flag.integer(
                            "keys",
                            10000,
                            "size of the key space; of backup and features 50000 and of flood 3000 unless given"),
                    Flag.text(
                            "keep",
                            "",
                            "keep measurements in FILE as JSON lines, and do not measure again what is there already:"
                                    + " an interrupted comparison resumes"),
                    Flag.integer("key-size", 32, "length of a key"),
                    Flag.integer(
                            "value-size",
                            256,
                            "length of a value; in storage rows 2000 and 20000 unless given,"
                                    + " in backup and restore 2000, in million 1000, in ten-million 100"),
                    Flag.text("dir", "", "where the members' directories are made and removed (default: target/bench)"),
                    Flag.text(
                            "chart", "", "also draw the table in FILE, as an SVG with a pair of bars for each figure"),
                    Flag.fraction(
                            "age",
                            "120",
                            "seconds after the start from which idle and steady are measured; of rest after burst"),
                    Flag.fraction("old-age", "600", "the same for idle-old; seconds of load before kubernetes-old"),
                    Flag.fraction("young-age", "10", "the same for young"),
                    Flag.fraction("idle-seconds", "10", "length of one measurement of idle and idle-old"),
                    Flag.fraction("steady-seconds", "15", "the same for steady"),
                    Flag.fraction("apiserver-seconds", "8", "the same for apiserver"),
                    Flag.fraction("young-seconds", "5", "the same for young and lists"),
                    Flag.fraction(
                            "rate",
                            "20",
                            "puts a second of steady; of fixed-rate, 5000 unless given; of backup 2000;"
                                    + " calls a second of the steady client of flood, 500; of distance 200"),
                    Flag.fraction("apiserver-rate", "200", "operations a second of apiserver"),
                    Flag.integer("objects", MixLoad.OBJECTS, "objects of apiserver"),
                    Flag.fraction(
                            "short-seconds", "20", "length of one measurement of fixed-rate and of the large rows"),
                    Flag.integer("crowd", 10_000, "clients of the row crowd, and streams of the row sessions"),
                    Flag.integer(
                            "stored-keys",
                            1_000_000,
                            "keys of reopen, restore, follow-delete, tenants and million;"
                                    + " of ten-million ten times as many unless given"),
                    Flag.fraction(
                            "large-gib", "32", "GiB of values in the large rows; large-catch-up takes three eighths"),
                    Flag.text(
                            "baseline",
                            "",
                            "in audit and tenants, another akkad program to measure in turn, such as an earlier build"),
                    Flag.bool(
                            "until-snapshot",
                            "in backup, prolong each round until the backup has stored another snapshot"))
            .examples(
                    "bench compare --rows overview",
                    "from an idle cluster to full load: about 25 minutes",
                    "bench compare --rows idle,steady",
                    "only the quiet cluster",
                    "bench compare",
                    "the default rows: takes hours",
                    "bench compare --rows put1000,range1000 --members 3 --rounds 3 --seconds 5",
                    "a quick look",
                    "bench compare --load go --rows put100,range100",
                    "through etcd's Go client",
                    "bench compare --rows kubernetes --kubernetes DIR",
                    "under a real control plane: about 5 minutes",
                    "bench compare --rows million",
                    "a million keys: about 30 minutes",
                    "bench compare --rows storage",
                    "large values, bytes written and starts with a million keys: about 30 minutes",
                    "bench compare --rows large",
                    "akkad alone with 32 GiB: about 10 minutes and 40 GiB of disk",
                    "bench compare --rows restore,follow",
                    "how fast a backup is restored, and etcd's writes are copied",
                    "bench compare --keep figures.jsonl",
                    "resumable");

    private CompareCommand() {}
}
