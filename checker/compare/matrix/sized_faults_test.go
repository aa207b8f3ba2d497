package matrix

import (
	"strings"
	"testing"

	"lockcheck/checker/verify"
)

func TestSizedFaultRecordsTheRowsThatItReplaces(t *testing.T) {
	for _, c := range []struct {
		req  verify.Request
		want string
	}{
		{verify.Request{Pause: "5s"}, "--pause: freeze crash delay loss duplicate partition clock-jump reap restart"},
		{verify.Request{Delay: "1s", ClockJump: "1s"}, "--delay --clock-jump: pause freeze crash loss duplicate partition reap restart"},
		{verify.Request{Pause: "5s", Faults: "crash"}, ": "}, // the user chose the rows
		{verify.Request{Timed: true}, ": "},
	} {
		table := layOut(t, Request{Protocols: []string{"redlock"}, Request: c.req})
		if got := strings.Join(table.SizeFlags, " ") + ": " + strings.Join(table.DroppedFaults, " "); got != c.want {
			t.Errorf("got  %s\nwant %s", got, c.want)
		}
	}
}
