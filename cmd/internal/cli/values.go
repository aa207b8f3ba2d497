package cli

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
)

// The flag values below complain about themselves in one clear line and
// implement pflag.Value.

// onceValue refuses to be set twice: which of two values is meant, nobody
// knows.
type onceValue struct {
	pflag.Value
	first string
	set   bool
}

func (v *onceValue) Set(s string) error {
	if v.set {
		return fmt.Errorf("already set to %s", phrase.Quote(v.first))
	}
	v.first, v.set = s, true
	return v.Value.Set(s)
}

// eachOnce makes every flag refuse a second value, but for those that collect
// their values and those that are on or off.
func eachOnce(cmd *cobra.Command) {
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		if _, many := f.Value.(pflag.SliceValue); !many && f.Value.Type() != "bool" && f.Value.Type() != "stringArray" {
			f.Value = &onceValue{Value: f.Value}
		}
	})
	for _, sub := range cmd.Commands() {
		eachOnce(sub)
	}
}

// number is a whole number from Lo to Hi.
type numberValue struct {
	n      *int64
	lo, hi int64
}

func (v numberValue) String() string {
	if v.n == nil || *v.n == 0 {
		return ""
	}
	return strconv.FormatInt(*v.n, 10)
}
func (v numberValue) Type() string { return "N" }

func (v numberValue) Set(s string) (err error) {
	*v.n, err = request.ParseNumber(s, v.lo, v.hi)
	return err
}

// choiceValue is one of some words.
type choiceValue struct {
	s       *string
	choices []string
}

func (v choiceValue) String() string {
	if v.s == nil {
		return ""
	}
	return *v.s
}

// Type lists the choices where help has room for them beside a description;
// where not, the description begins with them, see withChoices.
func (v choiceValue) Type() string {
	if list := strings.Join(v.choices, "|"); len(list) <= mostListed {
		return list
	}
	return "WORD"
}

// mostListed is how wide the choices may be that stand beside a flag's name.
const mostListed = 28

// withChoices is the description of a flag that takes one of some words.
func withChoices(about string, choices []string) string {
	if len(strings.Join(choices, "|")) <= mostListed {
		return about
	}
	return about + ": " + phrase.Or(choices)
}

func (v choiceValue) Set(s string) (err error) {
	*v.s, err = request.ParseWord(s, v.choices)
	return err
}

// durationValue is a positive time.
type durationValue struct{ d *time.Duration }

func (v durationValue) String() string {
	if v.d == nil || *v.d == 0 {
		return ""
	}
	return v.d.String()
}
func (v durationValue) Type() string { return "DURATION" }

func (v durationValue) Set(s string) (err error) {
	*v.d, err = request.ParseDuration(s)
	return err
}

// sizeValue is an amount of memory in bytes.
type sizeValue struct{ n *int64 }

func (v sizeValue) String() string {
	if v.n == nil || *v.n == 0 {
		return ""
	}
	return sizeText(*v.n)
}
func (v sizeValue) Type() string { return "SIZE" }

func (v sizeValue) Set(s string) (err error) {
	*v.n, err = request.ParseSize(s)
	return err
}

// sizeText prints an amount of memory with three digits or so.
func sizeText(n int64) string {
	f := float64(n)
	for _, u := range []string{"B", "KiB", "MiB", "GiB"} {
		if f < 1024 {
			if f == math.Trunc(f) {
				return fmt.Sprintf("%.0f%s", f, u)
			}
			return fmt.Sprintf("%.1f%s", f, u)
		}
		f /= 1024
	}
	return fmt.Sprintf("%.1fTiB", f)
}

// paramValue is a parameter of a spec on the command line; its value is
// checked against the spec later, with everything else that the spec knows.
type paramValue struct {
	value *string
	kind  string
}

func (v paramValue) String() string { return *v.value }

func (v paramValue) Type() string { return v.kind }

func (v paramValue) Set(s string) error {
	if strings.HasPrefix(s, "--") { // the parser has taken the next flag for the value
		return errors.New("the flag needs a value: " + v.kind)
	}
	*v.value = s
	return nil
}
