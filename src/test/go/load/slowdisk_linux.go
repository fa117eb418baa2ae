package main

import (
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"sync"
	"syscall"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

// A seccomp filter and the signal of a parent's death both belong to a thread, so only the first may set them.
func init() {
	if len(os.Args) < 3 {
		return
	}
	switch os.Args[1] {
	case "slow-disk":
		runtime.LockOSThread()
		fmt.Fprintln(os.Stderr, "load: cannot imitate a slow disk:", runOnSlowDisk(os.Args[2:]))
		os.Exit(1)
	case "delay-syncs":
		delaySyncs(os.Args[2])
	}
}

// runOnSlowDisk replaces this process with the command, whose syncs then wait as the file disk.PID says.
// Unlike strace, a seccomp filter slows no other system call, and unlike a preloaded library it works on Go programs.
func runOnSlowDisk(command []string) error {
	const ifEqual = unix.BPF_JMP | unix.BPF_JEQ | unix.BPF_K
	filter := []unix.SockFilter{
		{Code: unix.BPF_LD | unix.BPF_W | unix.BPF_ABS}, // the number of the call
		{Code: ifEqual, K: unix.SYS_MSYNC, Jt: 3},
		{Code: ifEqual, K: unix.SYS_FSYNC, Jt: 2},
		{Code: ifEqual, K: unix.SYS_FDATASYNC, Jt: 1},
		{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_ALLOW},
		{Code: unix.BPF_RET | unix.BPF_K, K: unix.SECCOMP_RET_USER_NOTIF},
	}
	program := unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	if err := unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0); err != nil {
		return err
	}
	listener, _, errno := unix.Syscall(unix.SYS_SECCOMP, unix.SECCOMP_SET_MODE_FILTER,
		unix.SECCOMP_FILTER_FLAG_NEW_LISTENER|unix.SECCOMP_FILTER_FLAG_WAIT_KILLABLE_RECV, uintptr(unsafe.Pointer(&program)))
	if errno != 0 {
		return fmt.Errorf("seccomp, which needs Linux 5.19: %w", errno)
	}
	delayer := exec.Command("/proc/self/exe", "delay-syncs", fmt.Sprint("disk.", os.Getpid()))
	delayer.Stdin = os.NewFile(listener, "listener")
	delayer.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := delayer.Start(); err != nil {
		return err
	}
	return syscall.Exec(command[0], command, os.Environ())
}

// delaySyncs serves the listener on standard input, and never returns.
func delaySyncs(file string) {
	const syncsAtOnce = 8
	var receiving sync.Mutex
	var all sync.WaitGroup
	for range syncsAtOnce {
		all.Go(func() {
			for {
				var call [10]uint64 // struct seccomp_notif, which begins with an id
				receiving.Lock()
				_, _, errno := unix.Syscall(unix.SYS_IOCTL, 0, unix.SECCOMP_IOCTL_NOTIF_RECV, uintptr(unsafe.Pointer(&call)))
				receiving.Unlock()
				if errno == 0 {
					sleep(syncDelay(file))
					resume(call[0])
				}
			}
		})
	}
	all.Wait()
}

// syncDelay reads three numbers of milliseconds: what a sync takes, how long the disk pauses, and how often.
func syncDelay(file string) time.Duration {
	var each, pause, period int64
	text, _ := os.ReadFile(file) // without it, the disk has its own speed
	if _, err := fmt.Sscan(string(text), &each, &pause, &period); err != nil {
		return 0
	}
	return time.Duration(max(each, pause-time.Now().UnixMilli()%max(1, period))) * time.Millisecond
}

// sleep is exact, where Go's timers wake up to a millisecond late.
func sleep(duration time.Duration) {
	left := unix.NsecToTimespec(duration.Nanoseconds())
	for duration > 0 && unix.Nanosleep(&left, &left) == unix.EINTR {
	}
}

// resume fails only if the caller has been killed.
func resume(id uint64) {
	answer := struct {
		id, value    uint64
		errno, flags uint32
	}{id: id, flags: unix.SECCOMP_USER_NOTIF_FLAG_CONTINUE}
	for errno := unix.EINTR; errno == unix.EINTR; {
		_, _, errno = unix.Syscall(unix.SYS_IOCTL, 0, unix.SECCOMP_IOCTL_NOTIF_SEND, uintptr(unsafe.Pointer(&answer)))
	}
}
