package main

import (
	"strings"
	"testing"
)

func TestAHistogramIsSummedOverItsLabelsAndInterpolated(t *testing.T) {
	h, err := readHistogram(strings.NewReader(`# HELP took How long.
took_bucket{call="get",le="1"} 30
took_bucket{call="get",le="3"} 50
took_bucket{call="get",le="+Inf"} 50
took_sum{call="get"} 60
took_count{call="get"} 50
took_bucket{call="put",le="1"} 0
took_bucket{call="put",le="3"} 20
took_bucket{call="put",le="+Inf"} 50
took_sum{call="put"} 2.4e+02
other_sum 7
`), "took")

	if err != nil || h.count() != 100 || h.sum != 300 || h.quantile(0.5) != 2 || h.quantile(0.99) != 3 {
		t.Errorf("histogram: %+v, error: %v", h, err)
	}
	if h.subtract(h); h.count() != 0 || h.sum != 0 {
		t.Errorf("less itself: %+v", h)
	}
}

func TestAMissingHistogramIsAnError(t *testing.T) {
	if _, err := readHistogram(strings.NewReader("other_sum 7\n"), "took"); err == nil {
		t.Error("no error")
	}
}
