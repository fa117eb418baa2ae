package main

import (
	"bufio"
	"fmt"
	"io"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
)

// A histogram is one of Prometheus, summed over its labels.
type histogram struct {
	sum    float64
	atMost map[float64]float64
}

func readHistogram(page io.Reader, name string) (histogram, error) {
	h := histogram{atMost: map[float64]float64{}}
	lines := bufio.NewScanner(page)
	for lines.Scan() {
		if sample, ok := strings.CutPrefix(lines.Text(), name); ok {
			if err := h.add(sample); err != nil {
				return h, fmt.Errorf("%s: %w", name, err)
			}
		}
	}
	if lines.Err() == nil && h.count() == 0 {
		return h, fmt.Errorf("the metrics lack %s", name)
	}
	return h, lines.Err()
}

// add takes a line without the histogram's name.
func (h *histogram) add(sample string) error {
	value, err := strconv.ParseFloat(sample[strings.LastIndexByte(sample, ' ')+1:], 64)
	if err != nil {
		return err
	}
	if strings.HasPrefix(sample, "_sum") {
		h.sum += value
	} else if at := strings.LastIndex(sample, `le="`); at >= 0 && strings.HasPrefix(sample, "_bucket") {
		bound, err := strconv.ParseFloat(strings.Split(sample[at:], `"`)[1], 64)
		if err != nil {
			return err
		}
		h.atMost[bound] += value
	}
	return nil
}

func (h *histogram) count() float64 {
	return h.atMost[math.Inf(1)]
}

func (h *histogram) subtract(earlier histogram) {
	h.sum -= earlier.sum
	for bound, count := range earlier.atMost {
		h.atMost[bound] -= count
	}
}

// quantile interpolates within a bucket, like Prometheus's histogram_quantile.
func (h *histogram) quantile(share float64) float64 {
	rank := share * h.count()
	var lower, below float64
	for _, bound := range slices.Sorted(maps.Keys(h.atMost)) {
		if math.IsInf(bound, 1) {
			break
		}
		if h.atMost[bound] >= rank {
			return lower + (bound-lower)*(rank-below)/(h.atMost[bound]-below)
		}
		lower, below = bound, h.atMost[bound]
	}
	return lower
}
