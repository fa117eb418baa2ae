package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// commands are the features of the command line that work on all keys. On few, Java's start is all that they show.
func (t *tour) commands() []feature {
	snapshot, restored := filepath.Join(t.scratch, "snapshot.db"), filepath.Join(t.scratch, "restored")
	save := t.runCtl("snapshot", "save", snapshot)
	saved := steps(t.withKeysToCopy, save, func(context.Context) error { return os.RemoveAll(restored) })
	all := []feature{
		{"get all keys", t.withKeys, t.runCtl("get", "--prefix", tourPrefix)},
		{"get all keys, as JSON", t.withKeys, t.runCtl("get", "--prefix", tourPrefix, "-w", "json")},
		{"get all keys, as fields", t.withKeys, t.runCtl("get", "--prefix", tourPrefix, "-w", "fields")},
		{"snapshot save", t.withKeysToCopy, save},
		{"snapshot status", saved, t.runTool(t.utl, "snapshot", "status", snapshot)},
		{"snapshot hashkv", saved, t.runTool(t.utl, "hashkv", snapshot)},
		{"snapshot restore", saved, t.runTool(t.utl, "snapshot", "restore", snapshot, "--data-dir", restored)},
		{"del all keys, with the previous values", t.withOwnKeys, t.runCtl("del", "--prefix", tourPrefix, "--prev-kv")},
		{"lease timetolive, with all keys", t.withLeasedKeys, t.runCtl("lease", "timetolive", "--keys", "1")},
	}
	if filepath.Base(t.ctl) != "akkadctl" {
		return all
	}
	return append(all, feature{"undo of all keys", t.withHistory, func(ctx context.Context) error {
		return t.runCtl("undo", tourPrefix, "--yes", "--to-rev", strconv.FormatInt(t.mark, 10))(ctx)
	}})
}

func (t *tour) runCtl(arguments ...string) step {
	return t.runTool(t.ctl, append([]string{"--endpoints=" + t.endpoints[0], "--command-timeout=" + t.timeout.String()}, arguments...)...)
}

// runTool discards what the program prints, unless it fails.
func (t *tour) runTool(program string, arguments ...string) step {
	return func(ctx context.Context) error {
		var complaints strings.Builder
		tool := exec.CommandContext(ctx, program, arguments...)
		// The user's own variables could name another cluster, or other flags.
		tool.Env = slices.DeleteFunc(os.Environ(), func(variable string) bool { return strings.HasPrefix(variable, "ETCD") })
		tool.Env = append(tool.Env, "TMPDIR="+t.scratch, "AKKAD_NO_BUILD=1", "AKKAD_JAVA_OPTS=")
		tool.Stderr = &complaints
		if err := tool.Run(); err != nil {
			return errors.Join(err, fmt.Errorf("%s says: %q", filepath.Base(program), complaints.String()))
		}
		t.toolTime += tool.ProcessState.UserTime() + tool.ProcessState.SystemTime()
		return nil
	}
}
