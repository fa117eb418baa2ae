package main

import (
	"context"
	"sync/atomic"
	"time"
)

// A schedule says when each call is due. The clients share it.
type schedule struct {
	start time.Time
	rate  float64 // 0 for a closed loop
	total int64   // 0 for no limit
	taken atomic.Int64
}

// next waits until a call is due, and returns when that was: in the past if all clients were busy.
func (s *schedule) next(running context.Context) (due time.Time, ok bool) {
	number := s.taken.Add(1) - 1
	if running.Err() != nil || (s.total > 0 && number >= s.total) {
		return due, false
	}
	if s.rate == 0 {
		return time.Now(), true
	}
	due = s.start.Add(time.Duration(float64(number) / s.rate * float64(time.Second)))
	select {
	case <-running.Done():
		return due, false
	case <-time.After(time.Until(due)):
		return due, true
	}
}
