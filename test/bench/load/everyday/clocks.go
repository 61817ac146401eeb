package main

import (
	"strconv"
	"strings"
	"syscall"
	"time"
	"unsafe"
)

var started = time.Now()

// now returns the monotonic time since the program started.
func now() time.Duration { return time.Since(started) }

// unixMs converts a result of now to the wall-clock time, which other processes share.
func unixMs(at time.Duration) float64 { return float64(started.Add(at).UnixMicro()) / 1000 }

// brokerCPU returns the total CPU time of the processes in a comma-separated list.
func brokerCPU(list string) (total time.Duration) {
	for word := range strings.FieldsFuncSeq(list, func(letter rune) bool { return letter == ',' }) {
		pid, err := strconv.Atoi(word)
		check(err, "read -pids")
		total += processCPU(pid)
	}
	return total
}

// processCPU returns the CPU time of all threads of a Linux process. Unlike /proc, this clock is not rounded to ticks.
func processCPU(pid int) time.Duration {
	clock := ^pid<<3 | 2 // the id that clock_getcpuclockid returns
	var used syscall.Timespec
	if _, _, errno := syscall.Syscall(syscall.SYS_CLOCK_GETTIME, uintptr(clock), uintptr(unsafe.Pointer(&used)), 0); errno != 0 {
		fail("cannot read the CPU time of process %d: %v", pid, errno)
	}
	return time.Duration(used.Nano())
}
