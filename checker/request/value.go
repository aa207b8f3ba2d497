package request

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"lockcheck/checker"
	"lockcheck/checker/report/phrase"
)

// Kind is the syntax of a setting's value.
type Kind int

// The kinds.
const (
	Text     Kind = iota
	List          // of texts; each call of Set adds one
	Word          // one of Words
	Switch        // true or false; the flag needs no value
	Number        // from Min to Max
	Duration      // positive, as Go writes it
)

// size is a number of bytes, which is written with a unit.
type size int64

// Kind returns the syntax of the setting's value.
func (s *Setting) Kind() Kind {
	if s.Words != nil {
		return Word
	}
	switch s.field(&Request{}).(type) {
	case *[]string, *[]ConfigFile:
		return List
	case *bool:
		return Switch
	case *int64, **int:
		return Number
	case *time.Duration:
		return Duration
	}
	return Text
}

// Set parses a value as the command line spells it. Its error says what is wanted.
func (s *Setting) Set(r *Request, text string) (err error) {
	if s.Want != "" && strings.TrimSpace(text) == "" { // such as an unset variable in a script
		return fmt.Errorf("want %s", s.Want)
	}
	if s.Words != nil {
		if text, err = ParseWord(text, s.Words); err != nil {
			return err
		}
	}
	switch field := s.field(r).(type) {
	case *string:
		if s.Want == wantLength {
			text = strings.TrimSpace(text)
		}
		*field = text
	case *[]string:
		*field = append(slices.Clip(*field), text)
	case *[]ConfigFile:
		if !slices.Contains(s.Values(r), text) {
			*field = append(slices.Clip(*field), ConfigFile{Name: text})
		}
	case *bool:
		if s.Words != nil {
			*field = text == s.Words[1]
			if field == &r.Timed {
				r.Untimed = !r.Timed
			}
		} else {
			*field, err = strconv.ParseBool(text)
			if field == &r.Fencing {
				r.NoFencing = !r.Fencing
			}
		}
	case *int64:
		*field, err = ParseNumber(text, s.Min, s.Max)
	case **int:
		var n int64
		n, err = ParseNumber(text, s.Min, s.Max)
		*field = new(int(n))
	case *size:
		*(*int64)(field), err = ParseSize(text)
	case *time.Duration:
		*field, err = ParseDuration(text)
	case **checker.Deadlock:
		var d checker.Deadlock
		d, err = checker.ParseDeadlock(text)
		*field = &d
	}
	return err
}

// Values returns what to pass to Set to get the setting's value in r: nothing for the default.
func (s *Setting) Values(r *Request) (values []string) {
	v := reflect.ValueOf(s.field(r)).Elem()
	if s.field(r) == any(&r.Timed) && r.Untimed && !r.Timed {
		return s.Words[:1]
	} else if s.field(r) == any(&r.Fencing) && r.NoFencing && !r.Fencing {
		return []string{"false"}
	} else if v.IsZero() {
		return nil
	}
	switch value := reflect.Indirect(v).Interface().(type) {
	case []string:
		return value
	case []ConfigFile:
		for _, f := range value {
			values = append(values, f.String())
		}
		return values
	case bool:
		if s.Words != nil {
			return s.Words[1:]
		}
	}
	return []string{fmt.Sprint(reflect.Indirect(v))}
}

// Command returns the arguments of "lockcheck check" that make this request about
// a protocol or file. It leaves out resources, such as workers and the timeout.
func (r Request) Command(target string) string {
	if HasSizedFault(&r) { // leave out what is implied
		r.Timed, r.Untimed = false, false
	} else if r.Faults == "default" && !r.HasRequirements() {
		r.Faults = ""
	}
	words := []string{phrase.Shell(target)}
	for _, s := range Settings {
		if params, ok := s.field(&r).(*map[string]string); ok && len(*params) > 0 {
			words = append(words, phrase.Flags(*params))
		}
		if s.Flag == "" || s.Unprinted || s.Scope == Resources {
			continue
		}
		for _, value := range s.Values(&r) {
			words = append(words, "--"+s.Flag)
			if s.Kind() != Switch {
				words = append(words, phrase.Shell(value))
			} else if value == "false" {
				words[len(words)-1] += "=false"
			}
		}
	}
	return strings.Join(words, " ")
}

// Key is equal for requests that agree in all settings of at least the given scope.
func Key(r *Request, least Scope) string {
	var key []byte
	for i, s := range Settings {
		if v := reflect.ValueOf(s.field(r)).Elem(); s.Scope >= least && !v.IsZero() {
			key = fmt.Appendf(key, " %s=%#v", cmp.Or(s.Flag, strconv.Itoa(i)), reflect.Indirect(v))
		}
	}
	return string(key)
}
