package takeover

import (
	"fmt"
	"strings"
	"testing"

	"lockcheck/checker/plan/subject"
	"lockcheck/model/murphi/syntax"
)

func TestOwnerOfAStep(t *testing.T) {
	const declarations = `
		var phase: array [client] of 0..1; queued: array [client] of boolean; holder: client;
		  saw: array [client] of boolean;  --! owner client
		function runs(x: client): boolean; begin return phase[x] = 0 & !has_left(x); end;
		function loops(x: client): boolean; begin return loops(x); end;
		function has_left(x: client): boolean; begin return false; end;
	`
	const (
		plain  = ""
		marked = `ruleset c: client do rule runs(c) ==> begin end; end;`
	)
	for _, c := range []struct{ others, params, annotation, guard, want string }{
		{marked, "c", "", "runs(c)", "client c"},
		{marked, "c", "", "saw[c] & !has_left(c)", "client c"},
		{marked, "c", "", "runs(c) & queued[c] | runs(c)", "client c"},
		{marked, "c", "", "runs(c) | queued[c]", "either c"},
		{marked, "c", "", "has_left(c) & saw[c]", "either c"},
		{marked, "c", "", "loops(c)", "either c"},
		{marked, "c", "", "queued[c] & !has_left(c)", "either c"},
		{marked, "c", "line C1", "queued[c] & !has_left(c)", "client c"},
		{marked, "c", "role acquire", "!has_left(c)", "client c"},
		{marked, "c", "line C1", "true", "client c"},
		{marked, "c", "line W1", "true", "client c"},

		{marked, "c", "line S1", "phase[c] = 0", "service c"},
		{marked, "c", "line D1", "true", "service c"},
		{marked, "c", "line S1", "queued[c] & !has_left(c)", "service c"},
		{marked, "c", "line S1", "runs(c)", "either c"},
		{marked, "c", "role deliver", "true", "service c"},
		{marked, "c", "role expire", "true", "service c"},
		{marked, "c", "role expire line C1", "true", "either c"},
		{marked, "c", "role expire", "runs(c)", "client c"},

		{marked, "c", "role acquire", "phase[c] = 0", "either c"},
		{plain, "c", "role acquire", "true", "client c"},
		{plain, "c", "", "phase[c] = 0", "either c"},
		{marked, "c", "role acquire line S1", "runs(c)", "client c"},
		{marked, "c", "role acquire line S1", "phase[c] = 0", "either c"},
		{plain, "c", "role acquire line S1", "phase[c] = 0", "client c"},
		{plain, "c", "role deferred line S1", "phase[c] = 0", "client c"},
		{plain, "c", "role acquire line S1", "queued[c]", "either c"},

		{marked, "c d", "line C1", "runs(d) & phase[c] = 1", "client d"},
		{marked, "c d", "", "runs(c) & runs(d)", "client c d"},
		{marked, "c d", "line C1", "saw[d]", "client d"},
		{marked, "c d", "line C1", "true", "either c d"},
		{marked, "c d", "line S1", "true", "service c d"},
		{plain, "c d", "line C1", "true", "client c"},
		{plain, "c d", "role acquire", "true", "either c d"},

		{marked, "", "", "runs(holder)", "client holder"},
		{marked, "", "", "queued[holder]", "service"},
		{marked, "", "", "phase[holder] = 0", "either"},
		{marked, "", "", "exists c: client do !has_left(c) end", "either"},
		{plain, "", "line C1", "true", "either"},
		{marked, "", "line S1", "phase[holder] = 0", "service"},
		{marked, "", "role expire", "phase[holder] = 0", "service"},
		{marked, "", "role deliver", "phase[holder] = 0", "service"},
	} {
		rule := `rule "R"  --! delay [0, 1s] ` + c.annotation + "\n" + c.guard + " ==> begin end;"
		m := subject.ParseObserver(declarations+rule+c.others, "")

		var steps []step
		syntax.InspectRules(m.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
			steps = append(steps, step{Rule: r, requests: r.HasRole("acquire"), expires: r.HasRole("expire")})
		})
		if c.params != "" {
			steps[0].clients = strings.Fields(c.params)
		}
		findOwners(m, steps)

		name := map[owner]string{byService: "service", byClient: "client", byEither: "either"}[steps[0].owner]
		if got := strings.TrimSpace(fmt.Sprint(name, " ", strings.Join(steps[0].actors, " "))); got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}
