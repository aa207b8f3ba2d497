package resolve_test

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/verify/plantest"
)

func TestUnrequestedFlagLeavesItsNamesakesAlone(t *testing.T) {
	const model = `--! protocol namesake "A flag whose name is used twice"
		type kind: 0..1;
		var lost, unset: boolean;
		  late: boolean; --! history
		procedure mark(var late: boolean); begin late := true; end;
		startstate begin lost := false; late := false; end;
		rule begin %s end;
		invariant "kept" !lost;
		invariant "in-order" !late; --! on-request when-several kind
		`
	for _, body := range []string{"mark(lost);", "alias late: lost do late := true; end;"} {
		if res := plantest.CheckWith(t, fmt.Sprintf(model, body)).Result; res.Verdict != checker.Unsafe {
			t.Errorf("%s: %v", body, res.Verdict)
		}
	}
	failingCondition := strings.Replace(fmt.Sprintf(model, "if unset then late := true; end;"), "(var late: boolean); begin late := true;", "(); begin", 1)
	if res := plantest.CheckWith(t, failingCondition).Result; res.Verdict != checker.Unsafe {
		t.Errorf("a condition that fails: %v", res.Verdict)
	}
}
