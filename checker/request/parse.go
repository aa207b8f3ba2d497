package request

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"lockcheck/checker/report/phrase"
)

// ParseWord returns the one of some words that a text spells, in any case.
func ParseWord(text string, words []string) (string, error) {
	for _, word := range words {
		if strings.EqualFold(word, strings.TrimSpace(text)) {
			return word, nil
		}
	}
	return "", fmt.Errorf("want %s", phrase.Or(words))
}

// ParseNumber reads a whole number within bounds, which may have underscores.
func ParseNumber(text string, lo, hi int64) (int64, error) {
	n, err := strconv.ParseInt(strings.ReplaceAll(text, "_", ""), 10, 64)
	if err != nil || n < lo || n > hi {
		return 0, fmt.Errorf("want a whole number from %d to %d", lo, hi)
	}
	return n, nil
}

// ParseDuration reads a positive duration.
func ParseDuration(text string) (time.Duration, error) {
	d, err := time.ParseDuration(strings.ReplaceAll(text, " ", ""))
	if err != nil || d <= 0 {
		return 0, errors.New("want a positive duration with a unit, such as 90s or 10m")
	}
	return d, nil
}

var units = []struct {
	name string
	size int64
}{
	{"KiB", 1 << 10}, {"MiB", 1 << 20}, {"GiB", 1 << 30}, {"TiB", 1 << 40},
	{"KB", 1e3}, {"MB", 1e6}, {"GB", 1e9}, {"TB", 1e12},
	{"K", 1 << 10}, {"M", 1 << 20}, {"G", 1 << 30}, {"T", 1 << 40}, {"B", 1},
}

// ParseSize reads an amount of memory, and returns it in bytes.
func ParseSize(text string) (int64, error) {
	number, unit := text, int64(1)
	for _, u := range units {
		if rest, ok := strings.CutSuffix(strings.ToUpper(text), strings.ToUpper(u.name)); ok {
			number, unit = strings.TrimSpace(rest), u.size
			break
		}
	}
	f, err := strconv.ParseFloat(number, 64)
	const least = 1 << 20
	if err != nil || math.IsNaN(f) || f*float64(unit) < least || f*float64(unit) > 1<<60 {
		return 0, errors.New("want an amount of memory from 1MiB up, such as 512MiB or 4GiB")
	}
	return int64(f * float64(unit)), nil
}
