package command

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
)

// The lines that a command reads.
const (
	Acquire = "acquire"
	Renew   = "renew"
	Release = "release"
)

// The first words of the lines that a command prints.
const (
	Ready    = "ready"
	Acquired = "acquired"
	Renewed  = "renewed"
	Lost     = "lost"
	Released = "released"
)

// attributes lists what may follow each word.
var attributes = map[string][]string{Ready: {Renew}, Acquired: {"until", "token"}, Renewed: {"until"}, Lost: nil, Released: nil}

// Message is a line that a command printed.
type Message struct {
	Word   string
	Until  time.Time // the end of the validity, or zero
	Token  *uint64
	Renews bool // the command accepts the line "renew"
}

// Parse reads a line that was printed at about the time now.
func Parse(line string, now time.Time) (Message, error) {
	word, rest, _ := strings.Cut(strings.TrimSpace(line), " ")
	allowed, known := attributes[word]
	if !known {
		return Message{}, errors.New("expected ready, acquired, renewed, lost or released; send logs to standard error")
	}
	m := Message{Word: word}
	for field := range strings.FieldsSeq(rest) {
		key, value, _ := strings.Cut(field, "=")
		switch {
		case allowed == nil:
			return Message{}, fmt.Errorf("nothing may follow %s", word)
		case !slices.Contains(allowed, key) || key == Renew && field != Renew:
			usage := strings.NewReplacer("until", "until=MS", "token", "token=N").Replace(strings.Join(allowed, " and "))
			return Message{}, fmt.Errorf("only %s may follow %s", usage, word)
		case key == Renew:
			m.Renews = true
		case key == "token":
			token, err := strconv.ParseUint(value, 10, 64)
			if err != nil {
				return Message{}, errors.New("a token must be a non-negative integer")
			}
			m.Token = &token
		default:
			ms, err := strconv.ParseFloat(value, 64)
			ahead := ms - float64(now.UnixMicro())/1000
			// The range catches seconds, durations and monotonic clocks.
			if plausible := math.Abs(ahead) < float64((24 * time.Hour).Milliseconds()); err != nil || !plausible {
				return Message{}, fmt.Errorf("until must be in milliseconds since 1970, such as %d", now.UnixMilli())
			}
			m.Until = now.Add(time.Duration(ahead * float64(time.Millisecond)))
		}
	}
	return m, nil
}
