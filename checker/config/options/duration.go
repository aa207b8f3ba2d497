package options

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"time"
)

// forms capture days, hours, minutes and seconds: ISO 8601, .NET's TimeSpan, and the
// units of Spring and PostgreSQL that Go lacks.
var forms = sync.OnceValue(func() []*regexp.Regexp {
	return []*regexp.Regexp{
		regexp.MustCompile(`(?i)^P(?:(\d+)D)?(?:T(?:(\d+)H)?(?:(\d+)M)?(?:([\d.]+)S)?)?$`),
		regexp.MustCompile(`^(?:(\d+)\.)?([01]?\d|2[0-3]):([0-5]\d):([0-5]\d(?:\.\d+)?)$`),
		regexp.MustCompile(`^(?:(\d+)d)?()(?:(\d+)min)?()$`),
	}
})

// Duration rewrites a duration in Go's syntax. A bare number has the given unit, if any.
func Duration(text, unit string) (string, error) {
	text = strings.TrimSpace(text)
	if number, suffix, _ := strings.Cut(text, " "); !strings.ContainsAny(suffix, "0123456789") && isNumber(number) {
		text = number + suffix
	}
	if number := strings.TrimRight(text, "abcdefghijklmnopqrstuvwxyz"); isNumber(number) && unitWords[text[len(number):]] != "" {
		text = number + unitWords[text[len(number):]] // 30 seconds
	}
	if isGoDuration(text) {
		return text, nil
	}
	if digits := strings.ReplaceAll(text, "_", ""); isNumber(digits) && unit != "" {
		if d, err := time.ParseDuration(digits + unit); err == nil {
			return format(d), nil
		}
	}
	for _, form := range forms() {
		if parts := form.FindStringSubmatch(text); parts != nil && strings.Join(parts[1:], "") != "" {
			return sum(parts[1:])
		}
	}
	if unit != "" {
		return "", fmt.Errorf("want a number of %s, or a duration such as 30s or PT30S", unit)
	}
	return "", errNoUnit
}

var errNoUnit = errors.New("want a duration with its unit, such as 30s or PT30S")

func isGoDuration(text string) bool {
	d, err := time.ParseDuration(text)
	return err == nil && d >= 0
}

func isNumber(text string) bool { return text != "" && strings.Trim(text, "0123456789.") == "" }

func sum(parts []string) (string, error) {
	days, _ := strconv.ParseInt(cmp.Or(parts[0], "0"), 10, 64) // saturates
	d, err := time.ParseDuration(fmt.Sprintf("%dh0%sh0%sm0%ss", 24*min(days, math.MaxInt32), parts[1], parts[2], parts[3]))
	if err != nil {
		return "", errors.New("the duration is invalid or too long")
	}
	return format(d), nil
}

func multiply(duration string, n int) (string, error) {
	d, err := time.ParseDuration(duration)
	if err != nil || d > math.MaxInt64/time.Duration(n) {
		return "", errors.New("the duration is invalid or too long")
	}
	return format(d * time.Duration(n)), nil
}

var shortUnits = strings.NewReplacer("h0m0s", "h", "m0s", "m", "µ", "u")

// format writes 5m for 5m0s.
func format(d time.Duration) string { return shortUnits.Replace(d.String()) }

func sameValue(a, b string) bool {
	x, errX := time.ParseDuration(a)
	y, errY := time.ParseDuration(b)
	return a == b || errX == nil && errY == nil && x == y
}
