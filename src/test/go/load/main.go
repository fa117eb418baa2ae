// Load drives an etcd v3 cluster through etcd's own Go client, in a closed loop or at a fixed rate.
// `akkad bench compare --load go` runs it against etcd and akkad in turn.
//
// It prints JSON lines: {"window":"begins"} and {"window":"ends"} around the measurement, then a report. The exit code
// is 1 if any call failed, also during the warm-up, and 2 for an invalid command line.
//
// `load slow-disk COMMAND...` instead runs a server with delayed syncs; see runOnSlowDisk.
// `load remote ...` makes the calls that it reads from standard input; see serveRemote.
// `load incident ENDPOINTS FOLDER` reports what clients notice while members fail; see observeIncident.
package main

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"strings"
	"time"

	"go.etcd.io/etcd/client/pkg/v3/transport"
)

type options struct {
	workload     string
	endpoints    []string
	clients      int
	connections  int
	watchers     int
	keys         int
	firstKey     int
	keyStride    int
	keySize      int
	valueSize    int
	pods         bool
	fill         bool
	batch        int
	rate         float64
	total        int64
	during       string
	warmup       time.Duration
	duration     time.Duration
	compactEvery time.Duration
	timeout      time.Duration
	tokenFile    string
	resume       bool
	pid          int
	only         string
	ctl          string
	utl          string
	scratch      string
	tls          transport.TLSInfo
}

func main() {
	// Memory is cheaper than the processors, which the members need.
	debug.SetGCPercent(200)
	if len(os.Args) == 6 && os.Args[1] == "remote" {
		serveRemote(os.Args[2], os.Args[3], os.Args[4], os.Args[5])
		return
	}
	if len(os.Args) == 4 && os.Args[1] == "incident" {
		if err := observeIncident(os.Args[2], os.Args[3]); err != nil {
			fmt.Fprintln(os.Stderr, "load:", err)
			os.Exit(1)
		}
		return
	}
	os.Exit(execute(os.Args[1:], os.Stdout, os.Stderr))
}

func execute(arguments []string, stdout, stderr io.Writer) int {
	o, err := parse(arguments, stdout)
	if errors.Is(err, flag.ErrHelp) {
		return 0
	}
	if err != nil {
		fmt.Fprintln(stderr, "load:", err)
		return 2
	}
	if err := run(o, json.NewEncoder(stdout)); err != nil {
		fmt.Fprintln(stderr, "load:", err)
		return 1
	}
	return 0
}

func parse(arguments []string, help io.Writer) (options, error) {
	var o options
	flags := flag.NewFlagSet("load", flag.ContinueOnError)
	flags.SetOutput(io.Discard)
	endpoints := flags.String("endpoints", "", "comma-separated members; connections are spread over them (required)")
	flags.StringVar(&o.workload, "workload", "put", workloadNames)
	flags.IntVar(&o.clients, "clients", 1, "clients, each with one call in flight")
	flags.IntVar(&o.connections, "connections", 1, "connections that the clients and watchers share")
	flags.IntVar(&o.watchers, "watchers", 1, "for watch and fan-out: watchers, each of all keys")
	flags.IntVar(&o.keys, "keys", 10000, "size of the key space")
	flags.IntVar(&o.firstKey, "first-key", 0, "number of the first key")
	flags.IntVar(&o.keyStride, "key-stride", 1, "distance between the numbers of two keys")
	flags.IntVar(&o.keySize, "key-size", 32, "length of a key")
	flags.IntVar(&o.valueSize, "value-size", 256, "length of a value, of random bytes")
	flags.BoolVar(&o.pods, "pods", false, "name the keys like Kubernetes' pods, whatever --key-size")
	flags.BoolVar(&o.fill, "fill", false, "put every key first; a read of a missing key is an error")
	flags.IntVar(&o.batch, "batch", 1, "keys that a fill puts in one transaction")
	flags.Float64Var(&o.rate, "rate", 0, "calls a second; latency counts from when a call was due, except in gateway (default: a closed loop)")
	flags.Int64Var(&o.total, "total", 0, "end early after this many calls, those of the warm-up included (default: no limit)")
	flags.StringVar(&o.during, "during", "", "measure while this runs, which must end within --duration: "+maintenanceNames)
	flags.DurationVar(&o.warmup, "warmup", 0, "load before measuring")
	flags.DurationVar(&o.duration, "duration", 10*time.Second, "how long to measure")
	flags.DurationVar(&o.compactEvery, "compact-every", 0, "compact the whole store this often (default: never)")
	flags.DurationVar(&o.timeout, "timeout", 30*time.Second, "a call that takes longer is an error")
	flags.StringVar(&o.tls.TrustedCAFile, "cacert", "", "TLS: the authority of the members' certificates")
	flags.StringVar(&o.tls.CertFile, "cert", "", "TLS: the client's certificate")
	flags.StringVar(&o.tls.KeyFile, "key", "", "TLS: the client's key")
	flags.BoolVar(&o.resume, "resume", false, "for kubernetes: an earlier run has left its objects")
	flags.StringVar(&o.tokenFile, "token-file", "", "for an API server: a file with the bearer token")
	flags.IntVar(&o.pid, "pid", 0, "for features: the member's process, whose processor time is reported")
	flags.StringVar(&o.only, "only", "", "for features: a regular expression that selects some by their names")
	flags.StringVar(&o.ctl, "ctl", "", "for features: the member's etcdctl or akkadctl")
	flags.StringVar(&o.utl, "utl", "", "for features: its etcdutl or akkadutl")
	flags.StringVar(&o.scratch, "scratch", "", "for features: a directory for the files of those programs")
	if err := flags.Parse(arguments); err != nil {
		if errors.Is(err, flag.ErrHelp) {
			flags.SetOutput(help)
			flags.Usage()
		}
		return o, err
	}
	if flags.NArg() > 0 {
		return o, fmt.Errorf("unexpected argument %q", flags.Arg(0))
	}
	o.endpoints = strings.FieldsFunc(*endpoints, func(r rune) bool { return r == ',' })
	return o, o.check()
}

func (o options) check() error {
	if len(o.endpoints) == 0 {
		return errors.New("--endpoints is required")
	}
	if o.during != "" && maintenance[o.during] == nil {
		return fmt.Errorf("--during: %s (expected: %s)", o.during, maintenanceNames)
	}
	if workloads[o.workload] == nil && scripts[o.workload] == nil {
		return fmt.Errorf("--workload: %s (expected: %s)", o.workload, workloadNames)
	}
	if (o.workload == "fan-out" || o.workload == "streams") && o.total == 0 {
		return errors.New(o.workload + " needs --total")
	}
	if (o.workload == "members" || o.workload == "config-maps") && o.rate == 0 {
		return errors.New(o.workload + " needs --rate")
	}
	if (o.workload == "crowd" || o.workload == "bystander") && (len(o.endpoints) != 2 || o.connections != 2 || !o.usesTLS()) {
		return errors.New("crowd needs two endpoints, --connections 2 and root's certificate")
	}
	if o.workload == "features" && (o.pid <= 0 || o.ctl == "" || o.utl == "" || o.scratch == "") {
		return errors.New("features needs --pid, --ctl, --utl and --scratch")
	}
	if o.callsAPIServer() && (o.fill || o.compactEvery > 0 || o.during != "") {
		return errors.New(o.workload + " does not reach the store: --fill, --compact-every and --during are not for it")
	}
	valueSizeMin := 0
	if o.workload == "watch" {
		valueSizeMin = stampSize
	}
	for _, err := range []error{
		atLeast("clients", o.clients, 1),
		atLeast("connections", o.connections, 1),
		atLeast("watchers", o.watchers, 1),
		atLeast("keys", o.keys, 1),
		atLeast("first-key", o.firstKey, 0),
		atLeast("key-stride", o.keyStride, 1),
		atLeast("batch", o.batch, 1),
		atLeast("rate", o.rate, 0),
		atLeast("total", o.total, 0),
		atLeast("key-size", o.keySize, keySizeMin),
		atLeast("value-size", o.valueSize, valueSizeMin),
		atLeast("warmup", o.warmup, 0),
		atLeast("duration", o.duration, time.Millisecond),
		atLeast("compact-every", o.compactEvery, 0),
		atLeast("timeout", o.timeout, time.Millisecond),
	} {
		if err != nil {
			return err
		}
	}
	return nil
}

func (o options) callsAPIServer() bool {
	return o.workload == "kubernetes" || o.workload == "config-maps"
}

func (o options) usesTLS() bool {
	return o.tls.TrustedCAFile != "" || !o.tls.Empty()
}

func atLeast[T int | int64 | float64 | time.Duration](name string, value, least T) error {
	if !(value >= least) {
		return fmt.Errorf("--%s: %v (expected: at least %v)", name, value, least)
	}
	return nil
}
